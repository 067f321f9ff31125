import type { ReactNode } from "react";
import { StateIcon } from "#app/_ui/status/state-text.tsx";
import { Ago } from "#app/_ui/text/time.tsx";
import type { FleetRow } from "#core/monitoring/datacenters/contract.ts";
import { factLabels } from "#core/monitoring/protection/names.ts";
import css from "./cards.module.css";

/** The five safeguards in a few words each. The datacenter's page has their buttons. */
export function Safeguards({ facts }: Pick<FleetRow, "facts">) {
  return (
    <ul className={css.safeguards} aria-label="Safeguards">
      {facts.map((fact) => (
        <li key={fact.name} data-state={fact.state}>
          {fact.state === "gap" && <StateIcon state="warning" size={12} />}
          <span>{renderSafeguardText(fact)}</span>
        </li>
      ))}
    </ul>
  );
}

function renderSafeguardText({ name, state, title, short, at }: FleetRow["facts"][number]): ReactNode {
  if (state === "not_needed") return `${factLabels[name]} not needed`;
  if (state === "ok" && name === "schedule") return `Schedule: ${short.toLowerCase()}`;
  if (state === "ok" && name === "drill")
    return (
      <>
        Restore tested <Ago at={at} suffix=" ago" />
      </>
    );
  return title;
}
