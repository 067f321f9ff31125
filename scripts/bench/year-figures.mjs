import { inRepo } from "../lib/paths.mjs";
import { runNode } from "../lib/run.mjs";
import { Trouble } from "../lib/trouble.mjs";

const figure = (name, text) => ({ name, cells: [name.slice(0, 50), text, "", "", "", ""], note: "" });

/** Counts the false alerts, amber days and missed accidents in made-up datacenters. */
export async function measureYears() {
  const { code, output } = await runNode(["--import", "tsx", inRepo("scripts", "bench", "years.ts")], {});
  if (code !== 0) throw new Trouble(`The years could not be simulated:\n${output.slice(-2_000)}`);
  const { ordinary, found } = JSON.parse(output.slice(output.indexOf("{")));
  return [
    ...ordinary.map(({ name, years, falseAlerts, amberShare }) =>
      figure(
        name,
        `${falseAlerts} false alerts in ${years} years, amber on ${(amberShare * 100).toFixed(1)}% of days`,
      ),
    ),
    ...found.map(({ name, runs, alerts, missed }) =>
      figure(
        name,
        `of ${runs}: ${alerts} alerts, ${runs - alerts - missed} only as a loss, ${missed} missed`,
      ),
    ),
  ];
}
