import { afterAll, beforeAll, expect, it } from "vitest";
import { reservePorts } from "#testing/free-ports.ts";
import { refusal } from "#testing/refusal.ts";
import { type InputOf, type OperationName, startRuntime, type TestRuntime } from "#testing/runtime.ts";

const secret = "pasted-secret-0123456789";
let snapkeep: TestRuntime;
let origin: string;
let releasePort: () => void;

beforeAll(async () => {
  const block = await reservePorts(1);
  releasePort = block.release;
  origin = `http://127.0.0.1:${block.ports[0]}`;
  snapkeep = await startRuntime({ consulAddress: "" });
});
afterAll(async () => {
  await snapkeep?.remove();
  releasePort?.();
});

type Call = { [Name in OperationName]: [Name, InputOf<Name>] }[OperationName];

function listCalls(address: string, name: string): Call[] {
  const s3 = {
    kind: "s3",
    bucket: "b",
    endpoint: address,
    accessKeyId: "id",
    secretAccessKey: "key",
  } as const;
  const channels = [
    { kind: "consul", address },
    { kind: "webhook", url: address, secret: `whsec_${"A".repeat(32)}` },
    { kind: "heartbeat", url: address },
    { kind: "pagerduty", url: address, routingKey: "0123456789abcdef0123456789abcdef" },
  ] as const;
  return [
    ["clusters.test", { name, addresses: [address] }],
    ["clusters.create", { name, addresses: [origin, address] }],
    ["copies.saveDestination", { name, config: s3, enabled: false }],
    ...channels.flatMap((config): Call[] => [
      ["alerts.tryChannel", { name, config }],
      ["alerts.saveChannel", { name: `${name}-${config.kind}`, config }],
    ]),
  ];
}

it.each([
  ["query", `/v1/snapshot?token=${secret}`],
  ["fragment", `/#${secret}`],
])("no error, log or audit entry repeats the %s of an address", async (name, ending) => {
  const outcomes: string[] = [];
  for (const [operation, input] of listCalls(origin + ending, name))
    outcomes.push(`${operation} ${await refusal(snapkeep.execute(operation, input))}`);
  expect(outcomes.slice(0, 2)).toEqual([
    expect.stringMatching(/^clusters.test invalid_input: Enter the address without the \? or #/),
    expect.stringMatching(/^clusters.create invalid_input: Enter the address without the \? or #/),
  ]);
  expect(outcomes).toContain("alerts.saveChannel ok");
  const entries = (await snapkeep.auditRows()).map((entry) => JSON.stringify(entry));
  expect([...outcomes, ...entries, ...snapkeep.logLines].filter((text) => text.includes(secret))).toEqual([]);
});
