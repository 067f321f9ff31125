import { CopyButton } from "#app/_ui/controls/copy-button.tsx";
import { ManualLink } from "#app/_ui/controls/manual-link.tsx";
import strip from "#app/_ui/layout/cli-strip.module.css";
import { LocalTimes } from "#app/_ui/text/local-times.tsx";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import type { OutageStep } from "#core/monitoring/datacenters/contract.ts";
import { ActionButton } from "./action-button.tsx";
import css from "./rail.module.css";
import split from "./split.module.css";

const sections: Record<OutageStep["name"], string> = {
  certificate: "/manual/no-leader#an-expired-certificate",
  copy: "/manual/no-leader",
  stale: "/manual/no-leader",
  start: "/manual/no-leader",
  wait: "/manual/troubleshooting#unhealthy-servers",
  peers: "/manual/no-leader",
  new_servers: "/manual/rebuild#a-new-cluster-with-snapkeep",
};

/** What to do without a leader, from the least harmful step to the last resort. */
export function NoLeaderSteps({ steps, dc }: { steps: readonly OutageStep[]; dc: Datacenter }) {
  return (
    <section aria-label="Next steps">
      <header className={split.tools}>
        <h2>Next steps</h2>
      </header>
      <ol className={css.steps}>
        {steps.map(({ name, title, text, code, action }) => (
          <li key={name}>
            <h3>{title}</h3>
            {text.split("\n").map((paragraph) => (
              <p key={paragraph}>
                <LocalTimes text={paragraph} />{" "}
                {text.endsWith(paragraph) && <ManualLink href={sections[name]} about={title} />}
              </p>
            ))}
            {code !== null && (
              <div className={strip.strip}>
                <pre>{code}</pre>
                <CopyButton text={code} label={name === "peers" ? "Copy peers.json" : "Copy command"} />
              </div>
            )}
            {action !== null && <ActionButton action={action} dc={dc} look="small" />}
          </li>
        ))}
      </ol>
    </section>
  );
}
