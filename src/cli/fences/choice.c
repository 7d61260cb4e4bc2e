/* choice.c - chooses the fences. See fences.h.
 *
 * First the set grows. Each counterexample names the places at which a fence is likely to
 * exclude it, and the next set has one of those for every counterexample so far. Errors are
 * found much sooner than proofs, and this usually needs one proof. The ratings of the places
 * (report/trail/reordering.h) only guide the choice.
 *
 * Then it shrinks. A fence is left out only if a trial without it passes as strongly as the
 * result does. A fence only removes runs, so a set that has failed decides all its subsets.
 */
#include "cli/fences/fences.h"

#include "base/clock.h"
#include "report/trail/reordering.h"

#include <string.h>

static uint32_t count_places(const struct fence_search *s) {
  return s->weak->places.n;
}

static bool *copy_set(struct fence_search *s, const bool *set) {
  bool *copy = ARENA_ARRAY(s->arena, count_places(s) + 1, bool);
  memcpy(copy, set, count_places(s));
  return copy;
}

/* True of a place that has no fence at the start, and is not one that the user has removed. */
static bool may_add(const struct fence_search *s, uint32_t place) {
  const struct ts_fence_place *p = &s->weak->places.at[place];
  return p->kind != TS_WRITTEN_FENCE && !p->is_fenced;
}

/* ---- growing ---- */

/* The rating that makes a place a remedy for a failed trial; 0 if no place is promising. */
static uint8_t threshold_of(const struct fence_search *s, const struct fence_trial *t) {
  uint8_t best = 0;
  for (uint32_t i = 0; t->rating != NULL && i < count_places(s); i++)
    if (may_add(s, i) && !t->set[i] && t->rating[i] > best)
      best = t->rating[i];
  if (best < REORDERING_OVERTAKES)
    return 0;
  return (uint8_t)MIN_OF(best, REORDERING_MISSED);
}

static bool is_remedy(const struct fence_search *s, const struct fence_trial *t,
                      uint32_t place) {
  const uint8_t threshold = threshold_of(s, t);
  return may_add(s, place) && !t->set[place] &&
         (threshold == 0 || t->rating[place] >= threshold);
}

/* Of the remedies for the latest trial, the one that the ratings of all trials favour most. */
static uint32_t best_remedy(const struct fence_search *s, const struct fence_trial *latest) {
  uint32_t best = TS_NONE, best_score = 0;
  for (uint32_t i = 0; i < count_places(s); i++) {
    uint32_t score = 0;
    if (!is_remedy(s, latest, i))
      continue;
    for (uint32_t k = 0; k < s->trials.n; k++) {
      const struct fence_trial *t = s->trials.at[k];
      score += t->rating != NULL && is_remedy(s, t, i) ? t->rating[i] : 0;
    }
    if (score > best_score) {
      best = i;
      best_score = score;
    }
  }
  return best;
}

/* While the set grows, all trials have failed. */
static bool remedies_all(const struct fence_search *s, const bool *set) {
  for (uint32_t k = 0; k < s->trials.n; k++) {
    bool has_remedy = false;
    for (uint32_t i = 0; i < count_places(s) && !has_remedy; i++)
      has_remedy = set[i] && is_remedy(s, s->trials.at[k], i);
    if (!has_remedy)
      return false;
  }
  return true;
}

/* The set to try after a failure, or NULL if all places have a fence. A new fence may replace
 * earlier ones, but only in the first trials, so that their number stays linear. */
static const bool *next_set(struct fence_search *s, const struct fence_trial *failed) {
  bool *set = copy_set(s, failed->set);
  if (threshold_of(s, failed) == 0) {
    for (uint32_t i = 0; i < count_places(s); i++)
      set[i] |= may_add(s, i);
    return memcmp(set, failed->set, count_places(s)) == 0 ? NULL : set;
  }
  set[best_remedy(s, failed)] = true;
  if (s->trials.n >= count_places(s))
    return set;
  for (uint32_t i = 0; i < count_places(s); i++)
    if (may_add(s, i) && failed->set[i]) {
      set[i] = false;
      if (!remedies_all(s, set))
        set[i] = true;
    }
  return set;
}

static bool grow(struct fence_search *s) {
  bool *first = ARENA_ARRAY(s->arena, count_places(s) + 1, bool);
  for (uint32_t i = 0; i < count_places(s); i++)
    first[i] = s->weak->places.at[i].is_fenced;
  for (const bool *set = first; set != NULL;) {
    if (!fences_try(s, &set, 1, &s->result))
      return false;
    set = fences_has_failed(s->result) ? next_set(s, s->result) : NULL;
  }
  return true;
}

/* ---- shrinking ---- */

static bool is_known_to_fail(const struct fence_search *s, const bool *set) {
  for (uint32_t k = 0; k < s->trials.n; k++) {
    const struct fence_trial *t = s->trials.at[k];
    bool is_subset = t->verdict == OUTCOME_VIOLATED && t->rating != NULL;
    for (uint32_t i = 0; i < count_places(s) && is_subset; i++)
      is_subset = !set[i] || t->set[i];
    if (is_subset)
      return true;
  }
  return false;
}

struct doubtful {
  uint32_t *place, n;
};

/* Tries to leave out each doubtful fence by itself. Those that cannot go get their `need` and
 * are no longer doubtful. *first is the trial without the first that remains. */
static bool try_each(struct fence_search *s, const struct fence_trial *current,
                     struct doubtful *d, const struct fence_trial **first) {
  const bool **set = ARENA_ARRAY(s->arena, d->n + 1, const bool *);
  const struct fence_trial **trial =
      ARENA_ARRAY(s->arena, d->n + 1, const struct fence_trial *);
  uint32_t n = 0;
  for (uint32_t i = 0; i < d->n; i++) {
    bool *without = copy_set(s, current->set);
    without[d->place[i]] = false;
    if (is_known_to_fail(s, without)) {
      s->need[d->place[i]] = FENCE_NEEDED;
      s->n_skipped++;
    } else if (!clock_stop_requested()) {
      set[n] = without;
      d->place[n++] = d->place[i];
    }
  }
  if (!fences_try(s, set, n, trial))
    return false;
  d->n = 0;
  for (uint32_t i = 0; i < n; i++) {
    if (trial[i]->strength >= current->strength) {
      *first = d->n == 0 ? trial[i] : *first;
      d->place[d->n++] = d->place[i];
    } else if (trial[i]->verdict == OUTCOME_VIOLATED) {
      s->need[d->place[i]] = FENCE_NEEDED;
    } else if (trial[i]->rests_on_guess) {
      s->need[d->place[i]] = FENCE_FOR_GUESS;
    } else if (trial[i]->strength > 0 && current->strength == FENCES_PROVED) {
      s->need[d->place[i]] = FENCE_FOR_PROOF;
    }
  }
  return true;
}

/* Leaves out as many of the doubtful fences as it can. If each can go by itself, they can often
 * go together. Returns the trial without them, or NULL after a message. */
static const struct fence_trial *shrink(struct fence_search *s,
                                        const struct fence_trial *current, struct doubtful d) {
  while (d.n > 0) {
    const struct fence_trial *without_first = NULL, *without_all = NULL;
    if (!try_each(s, current, &d, &without_first))
      return NULL;
    if (without_first == NULL)
      break;
    bool *set = copy_set(s, current->set);
    for (uint32_t i = 0; i < d.n; i++)
      set[d.place[i]] = false;
    const bool *const sets[] = {set};
    if (d.n > 1 && !is_known_to_fail(s, set) && !fences_try(s, sets, 1, &without_all))
      return NULL;
    if (without_all != NULL && without_all->strength >= current->strength)
      return without_all;
    current = without_first;
    d = (struct doubtful){d.place + 1, d.n - 1};
  }
  return current;
}

/* The fences of the result that are of the text, or that were added. Those after loads are
 * listed first, and so are the first to go. */
static struct doubtful list_doubtful(struct fence_search *s, bool are_written) {
  struct doubtful d = {ARENA_ARRAY(s->arena, count_places(s) + 1, uint32_t), 0};
  static const enum ts_place_kind kinds[] = {TS_WRITTEN_FENCE, TS_AFTER_LOAD, TS_AFTER_STORE};
  for (uint32_t k = 0; k < COUNT_OF(kinds); k++)
    for (uint32_t i = 0; i < count_places(s); i++)
      if (s->result->set[i] && s->weak->places.at[i].kind == kinds[k] &&
          (are_written ? kinds[k] == TS_WRITTEN_FENCE : may_add(s, i))) {
        d.place[d.n++] = i;
        s->need[i] = FENCE_UNDECIDED;
      }
  return d;
}

/* Repeats the failed check for its report and its trail. If a limit or an interrupt ends that,
 * the violation stands without them. */
static bool show_failure(struct fence_search *s) {
  const struct fence_trial *shown = fences_show(s, s->result->set);
  if (shown != NULL && fences_has_failed(shown))
    s->result = shown;
  return shown != NULL;
}

/* Only a proof can show that a fence of the text is not needed. */
bool fences_choose(struct fence_search *s) {
  s->need = ARENA_ARRAY(s->arena, count_places(s) + 1, enum fence_need);
  if (!grow(s))
    return false;
  if (fences_has_failed(s->result))
    return show_failure(s);
  const struct doubtful added = list_doubtful(s, false);
  if (s->result->strength == 0)
    return true;
  s->result = shrink(s, s->result, added);
  if (s->result == NULL)
    return false;
  for (uint32_t i = 0; i < count_places(s); i++)
    s->need[i] = s->result->set[i] ? s->need[i] : FENCE_ABSENT;
  if (s->result->strength != FENCES_PROVED)
    return true;
  const struct fence_trial *least = shrink(s, s->result, list_doubtful(s, true));
  for (uint32_t i = 0; least != NULL && i < count_places(s); i++)
    if (s->result->set[i] && !least->set[i])
      s->need[i] = FENCE_UNNEEDED;
  return least != NULL;
}
