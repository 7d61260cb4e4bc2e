/* short_circuit.c - see short_circuit.h. */
#include "lang/ltl/short_circuit.h"

#include "lang/ltl/syntax.h"

#include "base/bits.h"

struct evaluation {
  bool is_temporal;
  bool value;      /* meaningless if it is temporal */
  uint64_t read;   /* the atoms that are read in this letter */
  uint64_t always; /* the atoms that are read in every letter */
};

static struct evaluation evaluate(const struct ltl_node *f, uint64_t letter) {
  if (f->op == LTL_ATOM) {
    const uint64_t bit = UINT64_C(1) << f->atom;
    return (struct evaluation){.value = (letter & bit) != 0, .read = bit, .always = bit};
  }
  if (f->a == NULL)
    return (struct evaluation){.value = f->op == LTL_TRUE};
  const struct evaluation a = evaluate(f->a, letter);
  const struct evaluation b = f->b != NULL ? evaluate(f->b, letter) : (struct evaluation){0};
  struct evaluation all = {.is_temporal = a.is_temporal || b.is_temporal,
                           .read = a.read | b.read,
                           .always = a.always | b.always};
  if (f->op == LTL_NOT) {
    all.value = !a.value;
  } else if (f->op == LTL_EQUIVALENT) {
    all.value = a.value == b.value;
  } else if (f->op != LTL_AND && f->op != LTL_OR && f->op != LTL_IMPLIES) {
    all.is_temporal = true;
  } else if (!all.is_temporal) {
    const bool is_decided = a.value == (f->op == LTL_OR);
    all.value = is_decided ? f->op != LTL_AND : b.value;
    all.read = is_decided ? a.read : all.read;
    all.always = a.always;
  }
  return all;
}

static uint64_t atoms_read(const struct claim *claim, uint64_t letter) {
  return evaluate(claim->formula, letter).read;
}

void short_circuit_prepare(struct claim *claim) {
  claim->guarded = bits_lowest(claim->n_atoms) & ~evaluate(claim->formula, 0).always;
  claim->reads = atoms_read;
}
