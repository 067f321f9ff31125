import { randomUUID } from "node:crypto";
import { beforeAll, describe, expect, it } from "vitest";
import { createSecretBox } from "#core/kernel/encryption/secret-box.ts";
import { prepareConsul } from "#testing/fixtures/consul-fixture.ts";
import { inTurn, type Step } from "#testing/fixtures/deletion-fixture.ts";
import { makeTempFolder } from "#testing/leftovers.ts";
import { readLiveKeys } from "../keys/read-keys.ts";
import { createPartialRestoreFiles } from "../plan-files/files.ts";
import type { PlanItem } from "../plan-files/plan-item.ts";
import { loadPlanResults, openPlanJournal } from "../plan-files/results.ts";
import { getKindEndpoint } from "../records/index.ts";
import { applyPlan } from "./apply.ts";
import { settleUnansweredWrites } from "./settle-open.ts";
import { undoPlan } from "./undo.ts";

/** A key or a record with one text. null: it doesn't exist. */
type Subject = {
  kind: PlanItem["kind"];
  key: Buffer;
  encode: (text: string) => Buffer;
  write: (text: string | null) => Promise<unknown>;
  read: () => Promise<{ text: unknown; index: number } | null>;
};
type Fixture = Awaited<ReturnType<typeof plan>>;

const consul = prepareConsul();
let files: ReturnType<typeof createPartialRestoreFiles>;
beforeAll(() => {
  files = createPartialRestoreFiles(
    makeTempFolder("snapkeep-plans-"),
    createSecretBox("a key for tests, and for nothing else"),
  );
});

/** @param paddingBytes makes the restored value larger */
function newKey(paddingBytes: number): Subject {
  const key = Buffer.from(randomUUID());
  const { client, token } = consul.connection();
  return {
    kind: "kv",
    key,
    encode: (text) => Buffer.from(text.padEnd(paddingBytes)),
    write: (body) =>
      client.change(
        `/v1/kv/${key}`,
        body === null
          ? { method: "DELETE", token }
          : { method: "PUT", token, body: body.padEnd(paddingBytes) },
      ),
    async read() {
      const [live] = await readLiveKeys(consul.connection(), [key]);
      return typeof live === "object" ? { text: live.value.toString().trim(), index: live.index } : null;
    },
  };
}

function newPolicy(): Subject {
  const Name = randomUUID();
  const endpoint = getKindEndpoint("acl-policy");
  const find = () => endpoint.find(consul.connection(), { Name }, Name);
  return {
    kind: "acl-policy",
    key: Buffer.from(Name),
    encode: (Description) => Buffer.from(JSON.stringify({ body: { Name, Description }, ref: Name })),
    async write(Description) {
      const live = await find();
      if (Description !== null) await endpoint.put(consul.connection(), { Name, Description }, live);
      else if (live !== null) await endpoint.remove(consul.connection(), live);
    },
    read: () => find().then((live) => live && { text: live.body.Description, index: live.index }),
  };
}

/** Plans to give the subject the text "restored". */
async function plan(subject: Subject, before: string | null) {
  await subject.write(before);
  const id = randomUUID();
  const [values, items] = [await files.openAppender(id, "plan"), await files.openAppender(id, "items")];
  const store = (text: string) => ({ at: values.add(subject.encode(text)), flags: "0" });
  items.addLine({
    n: 0,
    kind: subject.kind,
    id: subject.key.toString("base64url"),
    label: "",
    action: before === null ? "create" : "update",
    parts: [],
    closed: null,
    index: (await subject.read())?.index ?? 0,
    liveBytes: null,
    snapshotBytes: 0,
    want: store("restored"),
    before: before === null ? null : store(before),
  } satisfies PlanItem);
  await Promise.all([values.close(), items.close()]);
  return {
    ...subject,
    files,
    id,
    reading: consul.connection(),
    isStopping: () => false,
    onProgress: () => {},
  };
}

const apply: Step<Fixture> = (r) => applyPlan(r, async () => {});
const undo: Step<Fixture> = (r) => undoPlan(r, async () => {});
const write =
  (text: string | null): Step<Fixture> =>
  (r) =>
    r.write(text);
const whileStopping =
  (step: Step<Fixture>): Step<Fixture> =>
  (r) =>
    step({ ...r, isStopping: () => true });
const forgetIndex: Step<Fixture> = async ({ id }) => {
  const journal = await openPlanJournal(files, id, false);
  await journal
    .recordResults([{ n: 0, result: "applied", index: 0, text: "" }])
    .finally(journal[Symbol.asyncDispose]);
};

const readOnly =
  (step: Step<Fixture>): Step<Fixture> =>
  async (r) => {
    const token = await consul.tokenWith('acl = "read" key_prefix "" { policy = "read" }');
    await step({ ...r, reading: { ...r.reading, token } });
  };
/** Someone else writes before Snapkeep has read its own write back. */
const overtakenApply: Step<Fixture> = (r) => {
  const { client } = r.reading;
  let theirs: Promise<unknown> | undefined;
  const change: typeof client.change = async (...request) => {
    const answer = await client.change(...request);
    theirs ??= r.write("theirs");
    await theirs;
    return answer;
  };
  return apply({ ...r, reading: { ...r.reading, client: { ...client, change } } });
};
/** The next start finds a request without a response. */
const crashIn =
  (action: "apply" | "undo"): Step<Fixture> =>
  async (r) => {
    const journal = await openPlanJournal(files, r.id, action === "undo");
    await journal.recordSent([0]).finally(journal[Symbol.asyncDispose]);
    await settleUnansweredWrites(r);
  };

describe.each([
  ["a key", () => newKey(0)],
  ["a key that is too large for a transaction", () => newKey(450_000)],
  ["a policy", newPolicy],
])("%s", (_, newSubject) => {
  it.each<[string, before: string | null, Step<Fixture>[], after: string | null, result: string | null]>([
    ["is created", null, [apply], "restored", "applied"],
    ["is changed", "old", [apply], "restored", "applied"],
    ["stays if it was created after the plan", null, [write("theirs"), apply], "theirs", "conflict"],
    ["stays if it was changed after the plan", "old", [write("theirs"), apply, undo], "theirs", "conflict"],
    ["stays deleted if that happened after the plan", "old", [write(null), apply], null, "conflict"],
    ["stays while Snapkeep stops", "old", [whileStopping(apply)], "old", null],
    ["isn't called restored if Consul refuses", "old", [readOnly(apply)], "old", "refused"],
    ["isn't called undone if Consul refuses", "old", [apply, readOnly(undo)], "restored", "applied"],
    ["isn't undone while Snapkeep stops", "old", [apply, whileStopping(undo)], "restored", "applied"],
    ["isn't undone if it was changed right away", "old", [overtakenApply, undo], "theirs", "undo_conflict"],
    ["isn't called restored after an early crash", "old", [crashIn("apply")], "old", null],
    [
      "isn't called restored with another value",
      "old",
      [write("theirs"), crashIn("apply")],
      "theirs",
      "conflict",
    ],
    [
      "isn't undone if it is unknown after a crash who wrote it",
      "old",
      [write("restored"), crashIn("apply"), undo],
      "restored",
      "undo_conflict",
    ],
    ["isn't called undone after an early crash", "old", [apply, crashIn("undo")], "restored", "applied"],
    ["is deleted by an undo", null, [apply, undo], null, "undone"],
    ["gets its previous value from an undo", "old", [apply, undo], "old", "undone"],
    [
      "isn't deleted by an undo after a change",
      null,
      [apply, write("theirs"), undo],
      "theirs",
      "undo_conflict",
    ],
    [
      "isn't changed by an undo after a change",
      "old",
      [apply, write("theirs"), undo],
      "theirs",
      "undo_conflict",
    ],
    ["isn't created by an undo after a deletion", "old", [apply, write(null), undo], null, "undo_conflict"],
    [
      "isn't undone if its writer is unknown",
      "old",
      [apply, forgetIndex, write(null), undo],
      null,
      "undo_conflict",
    ],
  ])("%s", async (_, before, steps, after, result) => {
    const fixture = await plan(newSubject(), before);
    await inTurn(...steps)(fixture);
    expect((await fixture.read())?.text ?? null).toBe(after);
    expect((await loadPlanResults(files, fixture.id)).byItem.get(0)?.result ?? null).toBe(result);
  });
});
