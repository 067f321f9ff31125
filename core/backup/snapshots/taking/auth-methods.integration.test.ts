import { expect, it, onTestFinished } from "vitest";
import { mayKeepOnlyOneAuthMethod } from "#core/engine/archive/loadable/index.ts";
import { parseConsulVersion } from "#core/kernel/consul/consul-version.ts";
import { aclWords } from "#testing/consul/consul-acls.ts";
import { startConsulServer } from "#testing/consul-cluster.ts";
import { startFaultProxy } from "#testing/faults/fault-proxy.ts";
import { clusterId, startRuntime } from "#testing/runtime.ts";

it("a snapshot says how many auth methods an old Consul left out, and stays good", async () => {
  const consul = await startConsulServer({ acl: true, dev: true });
  const target = consul.target();
  const proxy = await startFaultProxy({ target: target.httpAddress });
  const snapkeep = await startRuntime({ consulAddress: proxy.address, token: target.token });
  for (const stop of [consul.stop, proxy.stop, snapkeep.remove]) onTestFinished(() => stop());
  const acls = aclWords(target);
  await acls.authMethod("east", "reader");
  const whole = await snapkeep.take();
  expect(whole.missingAuthMethods).toBeNull();

  for (const name of ["north", "west"]) await acls.authMethod(name, "reader");
  const missingAuthMethods = mayKeepOnlyOneAuthMethod(parseConsulVersion(whole.consulVersion)) ? 2 : null;
  expect(await snapkeep.take()).toMatchObject({ state: "verified", missingAuthMethods });

  await proxy.use(
    { kind: "answer-at-once", status: 500, text: "No cluster leader" },
    { path: "/v1/acl/auth-methods" },
  );
  expect(await snapkeep.take()).toMatchObject({ state: "verified", missingAuthMethods });
  await snapkeep.execute("retention.save", { clusterId, last: 1, leastDays: 0 });
  const { reasons } = await snapkeep.execute("retention.why", { id: whole.id });
  expect(reasons.map(({ by }) => by)).toEqual(missingAuthMethods === null ? [] : ["whole"]);
});
