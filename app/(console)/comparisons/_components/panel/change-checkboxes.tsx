import { PlainCheckbox } from "#app/_ui/controls/plain-checkbox.tsx";
import { changeTitles } from "../../_lib/difference-text.ts";
import {
  type CompareParams,
  type ListedChange,
  listedChanges,
  type UpdateCompareParams,
} from "../../_lib/params.ts";
import css from "./panel.module.css";

type Props = { params: CompareParams; onChange: UpdateCompareParams };

/** Which types of change the list shows. */
export function ChangeCheckboxes({ params, onChange }: Props) {
  const visibleChanges = params.changes ?? listedChanges;
  function toggleChangeFilter(toggled: ListedChange): void {
    const next = listedChanges.filter((change) => visibleChanges.includes(change) !== (change === toggled));
    onChange({ changes: next.length === listedChanges.length ? null : next });
  }
  return (
    <div className={css.changes}>
      {listedChanges.map((change) => (
        <PlainCheckbox
          key={change}
          checked={visibleChanges.includes(change)}
          onToggle={() => toggleChangeFilter(change)}
        >
          {changeTitles[change]}
        </PlainCheckbox>
      ))}
    </div>
  );
}
