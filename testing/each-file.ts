// Runs with each file of integration tests. Files share a process and its loaded modules, so a failed file must not
// leave a Consul, folder or port to the next one.
import { afterAll, expect } from "vitest";
import { cleanUp } from "./leftovers.ts";
import { shareQueryPlans } from "./shared-query-plans.ts";
import { dropTestDatabases } from "./test-records.ts";

await shareQueryPlans();

// Otherwise, each byte is compared as a property, which takes seconds for some megabytes.
expect.addEqualityTesters([
  (one: unknown, other: unknown) =>
    Buffer.isBuffer(one) && Buffer.isBuffer(other) ? one.equals(other) : undefined,
]);

afterAll(() => {
  cleanUp();
  dropTestDatabases();
});
