import { expect, it } from "vitest";
import { loadIndexOutline } from "#core/engine/archive/changes/index.ts";
import { openContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import {
  createTestIndexSource,
  createTestRecord,
  makeIndex,
  testFacts,
} from "#testing/data/contents-index.ts";
import { findWorkloadImpact } from "./workloads.ts";

type Actions = Record<string, string>;

const facts = { ...testFacts, inspection: { loadFaults: [] } };

const formats = {
  "a config entry": (actions: Actions) => {
    const Sources = Object.entries(actions).map(([Name, Action]) => ({ Name, Action }));
    return [createTestRecord("config-entry", "service-intentions/db", { Entry: { Sources } })];
  },
  "records from before Consul 1.9": (actions: Actions) =>
    Object.entries(actions).map(([name, Action]) => createTestRecord("intention", name, { Action })),
};

it.each<[string, Actions, boolean]>([
  ["nothing has changed", { web: "allow", cart: "allow" }, false],
  ["another source was allowed", { web: "allow", cart: "allow", mail: "allow" }, false],
  ["one of two sources was deleted", { cart: "allow" }, true],
  ["a source was overwritten", { web: "deny", cart: "allow" }, true],
])("knows whether intentions come back if %s", async (_, live, hasIntentionsBack) => {
  for (const [format, toRecords] of Object.entries(formats)) {
    const outlineWith = (actions: Actions) =>
      openContentsIndex(createTestIndexSource(makeIndex(toRecords(actions), { facts }))).then(
        loadIndexOutline,
      );
    const sides = {
      live: await outlineWith(live),
      snapshot: await outlineWith({ web: "allow", cart: "allow" }),
    };
    expect(findWorkloadImpact(sides, 0), format).toMatchObject({ hasIntentionsBack });
  }
});
