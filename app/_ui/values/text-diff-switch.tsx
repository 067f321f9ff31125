import css from "./text-diff.module.css";
import type { TextDiffView } from "./text-diff.tsx";

type SwitchProps = { view: TextDiffView; onChange: (view: TextDiffView) => void };

const views = { unified: "Unified", split: "Split" } as const;

/** Plain buttons, because Mantine's control measures itself in every layout. */
export function TextDiffSwitch({ view, onChange }: SwitchProps) {
  return (
    <fieldset className={css.switch} aria-label="Diff layout">
      {(["unified", "split"] as const).map((name) => (
        <button key={name} type="button" aria-pressed={name === view} onClick={() => onChange(name)}>
          {views[name]}
        </button>
      ))}
    </fieldset>
  );
}
