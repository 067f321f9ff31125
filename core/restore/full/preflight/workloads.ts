import { z } from "zod";
import type { ArchiveOutline } from "#core/engine/archive/changes/index.ts";
import { isIssuedToken } from "#core/engine/archive/identity/index.ts";
import { isRecordFields, type RecordFields } from "#core/engine/archive/index.ts";
import { compareNames } from "#core/kernel/text/compare-names.ts";
import { isTokenExpired, toTextOrEmpty } from "./snapshot-facts.ts";

/** A number of tokens or instances, and the names of their services. */
const affected = z.object({ count: z.number(), names: z.array(z.string()) });

/** What a restore does to the workloads that started or stopped after its snapshot. */
export const workloadImpact = z.object({
  /** Those that lose their token, their registration or both. */
  cutOff: affected,
  tokens: z.number(),
  registrations: z.number(),
  /** Stopped instances that come back beside or instead of the running ones, and that no agent removes. */
  stopped: affected,
  /** Deleted or overwritten intentions come back. The agents of workloads can keep refusing their connections. */
  hasIntentionsBack: z.boolean().default(false),
});
export type WorkloadImpact = z.output<typeof workloadImpact>;

type Named = { name: string };
type Workloads = {
  tokens: Map<string, Named>;
  instances: Map<string, Named & { hasAgent: boolean }>;
  intentions: Set<string>;
};

/** Compares the workloads of the data that a restore replaces with those of its snapshot. */
export function findWorkloadImpact(
  sides: { live: ArchiveOutline; snapshot: ArchiveOutline },
  nowMs: number,
): WorkloadImpact {
  const live = extractWorkloads(sides.live, nowMs);
  const snapshot = extractWorkloads(sides.snapshot, nowMs);
  const tokens = subtractByKey(live.tokens, snapshot.tokens);
  const tokensByName = groupByName(tokens);
  // An agent registers its services again, unless their token is gone.
  const instances = subtractByKey(live.instances, snapshot.instances).filter(
    ({ name, hasAgent }) => !hasAgent || tokensByName.has(name),
  );
  const instancesByName = groupByName(instances);
  // A service without any instance may be what the user wants to have back.
  const runningByName = groupByName([...live.instances.values()]);
  const stopped = subtractByKey(snapshot.instances, live.instances).filter(
    ({ name, hasAgent }) => !hasAgent && runningByName.has(name),
  );
  const names = getSortedNames([...tokens, ...instances]);
  // Consul doesn't record which instance uses which token. Usually, each has its own.
  const counts = names.map((name) =>
    Math.max(tokensByName.get(name)?.length ?? 0, instancesByName.get(name)?.length ?? 0),
  );
  return {
    cutOff: { count: counts.reduce((sum, count) => sum + count, 0), names },
    tokens: tokens.length,
    registrations: instances.length,
    stopped: { count: stopped.length, names: getSortedNames(stopped) },
    hasIntentionsBack: !snapshot.intentions.isSubsetOf(live.intentions),
  };
}

const groupByName = (workloads: readonly Named[]) => Map.groupBy(workloads, ({ name }) => name);
const getSortedNames = (workloads: readonly Named[]): string[] =>
  [...groupByName(workloads).keys()].sort(compareNames);
const subtractByKey = <Value>(
  entries: ReadonlyMap<string, Value>,
  others: ReadonlyMap<string, Value>,
): Value[] => [...entries].filter(([id]) => !others.has(id)).map(([, value]) => value);

function extractWorkloads({ records, instances, agentNodes }: ArchiveOutline, nowMs: number): Workloads {
  const tokens = records.filter((record) => isIssuedToken(record) && !isTokenExpired(record.fields, nowMs));
  return {
    tokens: new Map(tokens.map(({ identity, fields }) => [identity, { name: describeTokenHolder(fields) }])),
    instances: new Map(instances.map(({ id, name, node }) => [id, { name, hasAgent: agentNodes.has(node) }])),
    intentions: new Set(records.flatMap(toIntentionKeys)),
  };
}

/** Each intention with its effect. Since Consul 1.9, one config entry has all intentions of a destination. */
function toIntentionKeys({ kind, identity, fields }: ArchiveOutline["records"][number]): string[] {
  if (kind === "intention") return [`${identity} ${toTextOrEmpty(fields.Action)}`];
  const sources = isRecordFields(fields.Entry) ? toMapList(fields.Entry.Sources) : [];
  return sources.map(({ Peer, Name, Action }) => [identity, Peer, Name, Action].map(toTextOrEmpty).join(" "));
}

/** The service of a token, or else where it is from. */
function describeTokenHolder({
  ServiceIdentities,
  TemplatedPolicies,
  AuthMethod,
  Description,
}: RecordFields): string {
  const [identity] = toMapList(ServiceIdentities);
  const variables = toMapList(TemplatedPolicies).find(
    ({ TemplateName }) => TemplateName === "builtin/service",
  )?.TemplateVariables;
  const service =
    toTextOrEmpty(identity?.ServiceName) || (isRecordFields(variables) ? toTextOrEmpty(variables.Name) : "");
  if (service !== "") return service;
  if (toTextOrEmpty(AuthMethod) !== "") return `logins with ${toTextOrEmpty(AuthMethod)}`;
  return toTextOrEmpty(Description).startsWith("Vault") ? "tokens from Vault" : "tokens from Nomad";
}

const toMapList = (value: RecordFields[string] | undefined): RecordFields[] =>
  Array.isArray(value) ? value.filter(isRecordFields) : [];
