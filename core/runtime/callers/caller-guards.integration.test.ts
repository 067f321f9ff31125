import { expect, it } from "vitest";
import { createLogger } from "#core/kernel/logger.ts";
import type { Caller } from "#core/kernel/operations/operation.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import { recommendedPolicy } from "#core/platform/access/contract.ts";
import { createAuditService } from "#core/platform/audit/index.ts";
import { createTokenService, createTokenStore } from "#core/platform/tokens/index.ts";
import { testChainKey } from "#testing/data/audit-log.ts";
import { address, everywhere } from "#testing/fixtures/access-fixture.ts";
import { prepareAccountFixtures } from "#testing/fixtures/account-fixture.ts";
import { dc1, system, tokenOf, user } from "#testing/fixtures/approval-fixture.ts";
import { inTurn, type Step } from "#testing/fixtures/deletion-fixture.ts";
import { refusal } from "#testing/refusal.ts";
import { createCommandCaller } from "./command-caller.ts";
import { createCallerIdentifier } from "./identify-caller.ts";

type Fixture = Awaited<ReturnType<typeof openFixture>>;
const newFixture = prepareAccountFixtures();

/** The request has ada's cookie, and her API token that lasts a day. */
async function openFixture() {
  const fixture = await newFixture();
  const { db, clock, access, cookies: headers } = fixture;
  const tokens = createTokenService({
    store: createTokenStore(db),
    clock,
    readUserGrants: access.readUserGrants,
  });
  const create = (caller: Caller) =>
    tokens.create({ name: "ci", grants: [everywhere("operator")], lifeDays: 1 }, caller, db.prisma);
  const { token, text } = await create(fixture.caller);
  const send = (bearer: string) => headers.set("authorization", `Bearer ${bearer}`);
  send(text);
  const commands = createCommandCaller();
  const audit = createAuditService({
    db,
    clock,
    log: createLogger("silent"),
    folder: `${fixture.file}.audit`,
    chainKey: testChainKey,
  });
  const callerOf = createCallerIdentifier({ sessions: access, tokens, commands, audit, clock });
  return { ...fixture, headers, tokens, token, commands, create, send, callerOf };
}

const onlyCookie: Step<Fixture> = (r) => r.headers.delete("authorization");
const requireTwoFactor: Step<Fixture> = (r) =>
  r.access.policy.saveAndUpdateSessionExpiry({ ...recommendedPolicy, twoFactor: "everyone" }, r.prisma);

it.each<[string, string, Step<Fixture>]>([
  ["a valid token", "api:ci", () => null],
  ["a revoked token", "unauthenticated", (r) => r.tokens.revoke(r.token.id, r.prisma)],
  ["an expired token", "unauthenticated", (r) => r.pass(dayMs)],
  ["the token of a disabled user", "unauthenticated", (r) => r.disableAda()],
  ["the token of a removed user", "unauthenticated", (r) => r.access.users.remove(r.ada, r.prisma)],
  ["the token for commands", "command line ()", (r) => r.send(r.commands.token)],
  [
    "the token for commands of an earlier start",
    "unauthenticated",
    (r) => r.send(createCommandCaller().token),
  ],
  ["only a cookie", "ada", onlyCookie],
  ["a cookie that lacks a required second factor", "unauthenticated", inTurn(onlyCookie, requireTwoFactor)],
  ["nothing", "nobody", inTurn(onlyCookie, (r) => r.headers.delete("cookie"))],
])("the caller of a request with %s is %s", async (_, name, change) => {
  const r = await openFixture();
  await change(r);
  expect(
    await r.callerOf(r.headers, address).then(
      (caller) => caller?.name ?? "nobody",
      ({ code }) => code,
    ),
  ).toBe(name);
});

it.each<[string, (r: Fixture) => Caller, { creates: boolean; sees: boolean }]>([
  ["its creator", (r) => r.caller, { creates: true, sees: true }],
  ["a command", () => system, { creates: true, sees: true }],
  ["an administrator", (r) => user(r.bob), { creates: true, sees: true }],
  [
    "an administrator of one datacenter",
    (r) => user(r.bob, "administrator", dc1),
    { creates: false, sees: false },
  ],
  ["a viewer", (r) => user(r.bob, "viewer"), { creates: false, sees: false }],
  ["an administrator's token", (r) => tokenOf(r.bob), { creates: false, sees: true }],
  [
    "a viewer token of its creator",
    (r) => ({ ...tokenOf(r.ada), grants: [everywhere("viewer")] }),
    { creates: false, sees: false },
  ],
])(
  "decides whether %s can see an operator's token, and create one",
  async (_, callerIn, { creates, sees }) => {
    const r = await openFixture();
    const caller = callerIn(r);
    expect(await r.tokens.list(caller)).toHaveLength(sees ? 1 : 0);
    expect(await refusal(r.tokens.get(r.token.id, caller))).toMatch(sees ? /^ok$/ : /^not_found/);
    expect(await refusal(r.create(caller))).toMatch(creates ? /^ok$/ : /^forbidden/);
  },
);
