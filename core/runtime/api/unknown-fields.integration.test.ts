import * as fc from "fast-check";
import { afterAll, expect, it } from "vitest";
import { z } from "zod";
import { startClosedServer } from "#testing/faults/closed-server.ts";
import { refusal } from "#testing/refusal.ts";
import { administrator, clusterId, type OperationName, startRuntime, testRequest } from "#testing/runtime.ts";

type Schema = { properties?: Record<string, Schema>; items?: Schema; anyOf?: Schema[]; oneOf?: Schema[] };
type Path = (string | 0)[];

const consul = await startClosedServer();
const snapkeep = await startRuntime({ consulAddress: consul.url });
afterAll(async () => {
  await snapkeep.remove();
  consul.stop();
});
const { runtime } = snapkeep;

function listFieldPaths({ properties = {}, items, anyOf = [], oneOf = [] }: Schema, at: Path = []): Path[] {
  return [
    ...Object.entries(properties).flatMap(([name, field]) => [
      [...at, name],
      ...listFieldPaths(field, [...at, name]),
    ]),
    ...(items === undefined ? [] : listFieldPaths(items, [...at, 0])),
    ...[...anyOf, ...oneOf].flatMap((option) => listFieldPaths(option, at)),
  ];
}

const nestValue = (path: Path): unknown =>
  path.reduceRight<unknown>((inner, part) => (part === 0 ? [inner] : { [part]: inner }), true);

const callApi = (name: OperationName, input: unknown): Promise<string> =>
  refusal(runtime.execute(name, administrator, input, testRequest("route")));

const misspellings: ((name: string) => string)[] = [
  (name) => `${name}${name.at(-1)}x`,
  (name) => `${name.charAt(0).toUpperCase()}${name.slice(1)}`,
  (name) => `${name.charAt(0)}_${name.slice(1)}`,
  (name) => `${name} `,
];

it("refuses and names each misspelt field of each endpoint, and changes nothing", async () => {
  const fields = Object.values(runtime.operations)
    .filter(({ api }) => api !== undefined)
    .flatMap(({ name, input }) =>
      listFieldPaths(z.toJSONSchema(input, { io: "input", unrepresentable: "any" }) as Schema).map(
        (path) => ({ name, path }),
      ),
    );
  expect(fields.filter(({ path }) => path.length > 1).length).toBeGreaterThan(50);
  const entries = await snapkeep.auditRows();
  const choices = fc.array(fc.nat(misspellings.length - 1), {
    minLength: fields.length,
    maxLength: fields.length,
  });
  await fc.assert(
    fc.property(fc.noShrink(choices), async (kinds) => {
      for (const [at, { name, path }] of fields.entries()) {
        const misspeltPath = [
          ...path.slice(0, -1),
          misspellings[kinds[at] ?? 0]?.(String(path.at(-1))) ?? "",
        ];
        expect(await callApi(name, nestValue(misspeltPath)), name).toContain(
          `invalid_input: Unknown field "${misspeltPath.join(".")}".`,
        );
      }
    }),
    { numRuns: 2 },
  );
  expect(await snapkeep.auditRows()).toEqual(entries);
});

it("names all unknown fields of a request that is otherwise valid", async () => {
  const input = { clusterId, cron: "0 3 1 1 *", dryRun: true, retention: { last: 3, dayly: 30 } };
  expect(await callApi("schedules.save", input)).toMatch(
    /^invalid_input: Unknown fields "dryRun", "retention.dayly"\./,
  );
  expect((await snapkeep.execute("schedules.list", {})).schedules).toEqual([]);
  expect(await callApi("schedules.save", { clusterId, cron: input.cron, retention: { daily: 30 } })).toBe(
    "ok",
  );
});

it("refuses a field that belongs to another kind, which parsing would drop", async () => {
  const config = { kind: "folder", path: "/mnt/nowhere", lockDays: 30 };
  expect(await callApi("copies.tryDestination", { name: "disk", config })).toContain(
    'Unknown field "config.lockDays".',
  );
});

it("runs a waiting request whose input has a field that is gone", async () => {
  const request = { ...testRequest("route"), cause: { kind: "approval", basis: "silence" } as const };
  const input = { clusterId, minutes: 5, reason: "maintenance", formerField: 1 };
  expect(await refusal(runtime.execute("silences.create", administrator, input, request))).toBe("ok");
});
