import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";
import { listUnknownVariables } from "#core/kernel/env.ts";

const folder = path.join(import.meta.dirname, "..", "deploy");
const samples = readdirSync(folder, { recursive: true, withFileTypes: true })
  .filter((entry) => entry.isFile())
  .map(({ parentPath, name }) => path.join(parentPath, name))
  .map((file) => [path.relative(folder, file), readFileSync(file, "utf8")] as const);
const sample = (name: string) => samples.find(([file]) => file === name)?.[1] ?? "";

it.each(samples)("%s sets nothing that Snapkeep doesn't know", (_name, text) => {
  const names = text.match(/\bSNAPKEEP_[A-Z_]+\b/g) ?? [];
  expect(listUnknownVariables(Object.fromEntries(names.map((name) => [name, "x"])))).toEqual([]);
});

it.each([
  ["helm/templates/deployment.yaml", ["/healthz", "/healthz", "/readyz?pages"]],
  ["nomad/snapkeep.nomad.hcl", ["/readyz?pages"]],
])(
  "%s checks the process and the database, not the disk space, because the page would be unavailable on a full disk",
  (name, probes) => {
    const asked = [...sample(name).matchAll(/\bpath\s*[:=]\s*"?(\/\w+z[?\w]*)/g)].map(
      ([, address]) => address,
    );
    expect(asked).toEqual(probes);
  },
);

it("Kubernetes sets no variables that look like settings", () => {
  expect(sample("helm/templates/deployment.yaml")).toMatch(/^ {6}enableServiceLinks: false$/m);
});

it("the chart's schema and its warning of unknown values know every value", () => {
  const names = sample("helm/values.yaml").match(/^\w+(?=:)/gm) ?? [];
  expect(Object.keys(JSON.parse(sample("helm/values.schema.json")).properties)).toEqual(names);
  expect(sample("helm/templates/NOTES.txt").match(/(?<=")\w+(?=")/g)).toEqual(["global", ...names]);
});

it("the chart recognizes its default address, and lets the secret override it", () => {
  const [, address] = /CONSUL_HTTP_ADDR: (\S+)/.exec(sample("helm/values.yaml")) ?? [];
  const helpers = sample("helm/templates/_helpers.tpl");
  expect(helpers).toContain(`eq $address "${address}"`);
  expect(helpers.match(/\w+Ref(?=:)/g)).toEqual(["configMapRef", "secretRef"]);
});

it("Nomad can place the job while Consul is down", () => {
  const job = sample("nomad/snapkeep.nomad.hcl");
  expect(job.match(/^ +provider = "nomad"$/gm)?.length).toBe(job.match(/^ +service \{$/gm)?.length);
});

it("the chart and the Nomad job allow the 2 GiB for drills that the manual names", () => {
  expect(sample("helm/values.yaml")).toMatch(/^ +memory: 2Gi$/m);
  expect(sample("nomad/snapkeep.nomad.hcl")).toMatch(/^ +memory = 2048$/m);
});

it("the chart looks for the database in the configured data folder", () => {
  expect(sample("helm/templates/deployment.yaml")).toContain('test -e "$SNAPKEEP_DATA/snapkeep.db"');
});
