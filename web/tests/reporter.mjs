// Reports as the other tests do: a line for each, and the totals for .ci/run.
import { inspect } from "node:util";

export default async function* report(events) {
  let passed = 0, failed = 0, skipped = 0;
  for await (const { type, data } of events) {
    if (type === "test:stdout" || type === "test:stderr") yield data.message;
    if (type === "test:pass") {
      if (data.skip) skipped++;
      else passed++;
      yield data.skip ? `SKIP ${data.name}: ${data.skip}\n` : `ok ${data.name} (${(data.details.duration_ms / 1000).toFixed(1)} s)\n`;
    } else if (type === "test:fail") {
      failed++;
      yield `failed: ${data.name}\n${inspect(data.details.error.cause ?? data.details.error).slice(0, 3000)}\n`;
    }
  }
  yield `${passed} passed, ${failed} failed, ${skipped} skipped\n`;
}
