import { afterAll, beforeAll, expect, it } from "vitest";
import { type AuditFixture, actOf, openAuditFixture } from "#testing/fixtures/audit-fixture.ts";

let fixture: AuditFixture;

beforeAll(async () => {
  fixture = await openAuditFixture();
  for (const number of [1, 2]) {
    const target = { id: `r-${number}`, snapshotId: `s-${number}`, label: "", scopes: [] };
    await fixture.audit.write(actOf({ action: "restore.run", target, correlationId: `x-${number}` }), "ok");
  }
});
afterAll(() => fixture.close());

it.each([
  [{}, [2, 1]],
  [{ correlationId: "x-1" }, [1]],
  [{ targetId: "r-1" }, [1]],
  [{ snapshotId: "s-1" }, [1]],
])("the filter %j lists the entries %j", async (filter, entries) => {
  const { rows } = await fixture.audit.list({ ...filter, limit: 10 });
  expect(rows.map(({ entry }) => entry)).toEqual(entries);
});
