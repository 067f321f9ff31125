import type { LoadFault } from "./contract.ts";
import type { LoadRuleName } from "./rules.ts";

/** Names kept per rule. Further records are only counted. */
const namesMax = 5;
/** A name in a snapshot has any length. */
const nameCharactersMax = 200;

/** Collects broken rules with constant memory. */
export class FaultList {
  readonly #faults = new Map<LoadRuleName, { count: number; names: Set<string> }>();

  add(rule: LoadRuleName, name: string): void {
    let fault = this.#faults.get(rule);
    if (fault === undefined) {
      fault = { count: 0, names: new Set() };
      this.#faults.set(rule, fault);
    }
    fault.count += 1;
    if (fault.names.size < namesMax) {
      fault.names.add(name.length > nameCharactersMax ? `${name.slice(0, nameCharactersMax)}…` : name);
    }
  }

  result(): LoadFault[] {
    return Array.from(this.#faults, ([rule, { count, names }]) => ({ rule, count, records: [...names] }));
  }
}
