import { z } from "zod";
import { parseConsulResponse, parseJsonBody } from "#core/engine/consul/index.ts";

/** The current state of a key in a datacenter. */
export type LiveKvEntry = {
  index: number;
  flags: string;
  value: Buffer;
  /** The session that holds its lock; empty: none. */
  session: string;
  /** How often a session has acquired it. */
  lockIndex: number;
};
export type KeyState = { value: Buffer; flags: string };

const entry = z.object({
  Key: z.string(),
  Flags: z.string(),
  Value: z.string().nullish(),
  Session: z.string().nullish(),
  LockIndex: z.number(),
  ModifyIndex: z.number(),
});

/** Flags have 64 bits, which JSON.parse would round, so they are read as text. Quotes inside of strings are escaped. */
const parseKvJson = (text: string): unknown =>
  parseJsonBody(text.replace(/"Flags":\s*(\d+)/g, '"Flags":"$1"'));

export function parseKvEntry(text: string): { key: string; live: LiveKvEntry } {
  return toLive(parseConsulResponse(entry, parseKvJson(text), "/v1/kv"));
}

function toLive(kv: z.output<typeof entry>): { key: string; live: LiveKvEntry } {
  const value = Buffer.from(kv.Value ?? "", "base64");
  const { ModifyIndex: index, Flags: flags, LockIndex: lockIndex } = kv;
  return { key: kv.Key, live: { index, flags, value, session: kv.Session ?? "", lockIndex } };
}

const answer = z.object({
  Results: z.array(z.object({ KV: entry.nullish() })).nullish(),
  Errors: z.array(z.object({ OpIndex: z.number(), What: z.string() })).nullish(),
});
type TransactionAnswer = {
  results: { key: string; live: LiveKvEntry }[];
  errors: { at: number; what: string }[];
};

/** Returns null if the text isn't a response to a transaction. */
export function parseTransaction(text: string): TransactionAnswer | null {
  const parsed = answer.safeParse(parseKvJson(text));
  if (!parsed.success) return null;
  return {
    results: (parsed.data.Results ?? [])
      .map(({ KV }) => KV)
      .filter((kv) => kv != null)
      .map(toLive),
    errors: (parsed.data.Errors ?? []).map(({ OpIndex, What }) => ({ at: OpIndex, what: What })),
  };
}

/**
 * The operations of a transaction for one key. Not built with JSON.stringify, because a JavaScript number can't hold all
 * flags. `delete-cas` also succeeds for an absent key, and an undo would then bring back what someone else has deleted.
 */
export function formatCasOperations(key: Buffer, index: number, to: KeyState | null): string[] {
  const name = JSON.stringify(key.toString("utf8"));
  if (to === null)
    return ["check-index", "delete-cas"].map(
      (verb) => `{"KV":{"Verb":"${verb}","Key":${name},"Index":${index}}}`,
    );
  const value = to.value.toString("base64");
  return [
    `{"KV":{"Verb":"cas","Key":${name},"Value":"${value}","Flags":${BigInt(to.flags)},"Index":${index}}}`,
  ];
}

export function formatGetOperation(key: Buffer): string {
  return `{"KV":{"Verb":"get","Key":${JSON.stringify(key.toString("utf8"))}}}`;
}
