// Runs the rules for losses over made-up years, and prints how often they are wrong as JSON.
import { headlineMs } from "#core/inspect/changes/losses/loss.ts";
import { dayMs } from "#core/kernel/durations.ts";
import { simulate } from "#testing/simulation/simulate.ts";
import { accidents, day, simulatedDatacenters } from "#testing/simulation/simulated-datacenters.ts";

const seeds = [1, 2, 3];
/** Two of them are in the first month, when the usual counts say little. */
const accidentDays = [1.45, 12.1, 38.7, 44.55];

const ordinary = Object.entries(simulatedDatacenters).map(([name, datacenter]) => {
  const years = seeds.map((seed) => simulate(datacenter, { seed, steps: 365 * day }));
  // At most: a loss whose records come back leads for a shorter time.
  const datesOf = (at: number) =>
    Array.from({ length: headlineMs / dayMs + 1 }, (_, later) => Math.floor(at / day) + later);
  const amberDays = years.reduce((sum, { losses }) => sum + new Set(losses.flatMap(datesOf)).size, 0);
  const falseAlerts = years.reduce((sum, { alerts }) => sum + alerts.length, 0);
  return { name, years: seeds.length, falseAlerts, amberShare: amberDays / (365 * seeds.length) };
});

const found = Object.entries(accidents).map(([name, act]) => {
  const runs = Object.values(simulatedDatacenters).flatMap((datacenter) =>
    accidentDays.map((days, seed) => {
      const at = Math.round(days * day);
      const { alerts, losses } = simulate(datacenter, {
        seed: seed + 1,
        steps: at + day + 2,
        accident: { at, act },
      });
      return { isAlert: alerts.some((one) => one >= at), isLoss: losses.some((one) => one >= at) };
    }),
  );
  const alerts = runs.filter(({ isAlert }) => isAlert).length;
  return {
    name,
    runs: runs.length,
    alerts,
    missed: runs.filter(({ isAlert, isLoss }) => !isAlert && !isLoss).length,
  };
});

process.stdout.write(`${JSON.stringify({ ordinary, found })}\n`);
