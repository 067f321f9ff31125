// Runs before each file of integration tests. A round that overtakes a test is a race, so a test either runs the round
// itself, or asks for it with `runPeriodically`.
import { pausedWorkers } from "#core/kernel/rounds.ts";
import { workerNames } from "#core/kernel/workers/worker-names.ts";

for (const name of workerNames) pausedWorkers.add(name);
