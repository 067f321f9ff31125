import { spawnSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { pathOfProgram } from "#testing/programs/find-program.ts";
import { conditionNames } from "./conditions/find-conditions.ts";

const running = { 'up{job="snapkeep"}': 1, snapkeep_build_info: 1 };
const releasedRules: Record<string, string> = {
  overdue: "ConsulSnapshotOverdue",
  "no-snapshot": "ConsulNotRecoverable",
  "no-leader": "ConsulNotRecoverable",
  unreachable: "ConsulNotRecoverable",
  removal: "ConsulNotRecoverable",
  failing: "ConsulSnapshotFailing",
  proof: "ConsulRestoreUnproven",
  store: "SnapkeepDiskFillingUp",
};

/** A test for promtool: after ten minutes with these metrics, only this rule fires. */
const firing = (metrics: Record<string, number>, rule?: string, severity = "critical") => ({
  name: Object.keys(metrics).join(" "),
  interval: "1m",
  input_series: Object.entries(metrics).map(([series, value]) => ({ series, values: `${value}+0x10` })),
  promql_expr_test: [
    {
      expr: 'count by (alertname, severity) (ALERTS{alertstate="firing"})',
      eval_time: "10m",
      exp_samples:
        rule === undefined ? [] : [{ labels: `{alertname="${rule}",severity="${severity}"}`, value: 1 }],
    },
  ],
});

function testsOf(condition: string) {
  const labels = (severity: string) => `{cluster="prod",condition="${condition}",severity="${severity}"}`;
  const open = (severity: string) => ({ ...running, [`snapkeep_condition${labels(severity)}`]: 1 });
  const rule = releasedRules[condition] ?? "SnapkeepAlert";
  return [
    firing(open("critical"), rule),
    firing(open("warning"), rule, "warning"),
    firing(open("notice")),
    firing({ ...open("critical"), [`snapkeep_condition_silenced${labels("critical")}`]: 1 }),
  ];
}

it("the sample rules fire once for every alert that isn't silenced, and when Snapkeep is down", async () => {
  const tests = [
    firing(running),
    firing({ ...running, 'up{job="snapkeep"}': 0 }, "SnapkeepDown"),
    firing({ 'up{job="snapkeep"}': 1 }, "SnapkeepDown"),
    ...conditionNames.flatMap(testsOf),
  ];
  const folder = makeTempFolder("snapkeep-promtool-");
  const file = path.join(folder, "tests.json");
  writeFileSync(file, JSON.stringify({ rule_files: [path.resolve("deploy/prometheus/rules.yml")], tests }));
  const ended = spawnSync(await pathOfProgram("promtool"), ["test", "rules", file], { encoding: "utf8" });
  removeTempFolder(folder);
  expect(ended.status, ended.stdout + ended.stderr).toBe(0);
});
