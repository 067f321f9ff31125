import { expect, it } from "vitest";
import { openContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import { makeIndex, otherRecord, sourceOf } from "#core/engine/archive/contents-index/index-for-tests.ts";
import { findWorkloadImpact } from "./workloads.ts";

type Actions = Record<string, string>;

const formats = {
  "a config entry": (actions: Actions) => {
    const Sources = Object.entries(actions).map(([Name, Action]) => ({ Name, Action }));
    return [otherRecord("config-entry", "service-intentions/db", { Entry: { Sources } })];
  },
  "records from before Consul 1.9": (actions: Actions) =>
    Object.entries(actions).map(([name, Action]) => otherRecord("intention", name, { Action })),
};

it.each<[string, Actions, boolean]>([
  ["nothing has changed", { web: "allow", cart: "allow" }, false],
  ["another source was allowed", { web: "allow", cart: "allow", mail: "allow" }, false],
  ["one of two sources was deleted", { cart: "allow" }, true],
  ["a source was overwritten", { web: "deny", cart: "allow" }, true],
])("knows whether intentions come back if %s", async (_, live, hasIntentionsBack) => {
  for (const [format, toRecords] of Object.entries(formats)) {
    const indexOf = (actions: Actions) => openContentsIndex(sourceOf(makeIndex(toRecords(actions))));
    const sides = { live: await indexOf(live), snapshot: await indexOf({ web: "allow", cart: "allow" }) };
    expect(await findWorkloadImpact(sides, 0), format).toMatchObject({ hasIntentionsBack });
  }
});
