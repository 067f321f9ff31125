import strip from "#app/_ui/cli-strip.module.css";
import { CopyButton } from "#app/_ui/copy-button.tsx";
import type { RecoveryStep } from "#core/datacenters/contract.ts";
import type { Datacenter } from "#core/kernel/permission.ts";
import { ActionButton } from "./action-button.tsx";
import css from "./picked.module.css";
import split from "./split.module.css";

/** What to do without a leader, from the least harmful step to the last resort. */
export function NextSteps({ steps, place }: { steps: readonly RecoveryStep[]; place: Datacenter }) {
  return (
    <section aria-label="Next steps">
      <header className={split.tools}>
        <h2>Next steps</h2>
      </header>
      <ol className={css.steps}>
        {steps.map(({ name, title, text, code, action }) => (
          <li key={name}>
            <h3>{title}</h3>
            <p>{text}</p>
            {code !== null && (
              <div className={strip.strip}>
                <pre>{code}</pre>
                <CopyButton text={code} label={name === "peers" ? "Copy peers.json" : "Copy command"} />
              </div>
            )}
            {action !== null && <ActionButton action={action} place={place} look="small" />}
          </li>
        ))}
      </ol>
    </section>
  );
}
