import { WholeNumberInput } from "#app/_ui/controls/whole-number.tsx";
import { leastDaysMax, type RuleName, ruleMax, ruleNames } from "#core/backup/retention/names.ts";
import css from "./rule-fields.module.css";
import { retentionRuleLabels } from "./rule-text.ts";

export type RuleCounts = Record<RuleName | "leastDays", number>;
type Props = {
  value: RuleCounts;
  onChange: (changed: Partial<RuleCounts>) => void;
  /** The description of the minimum age. */
  ageHint: string;
};

/** The counts of retention rules, for snapshots or for copies in a destination. */
export function RuleFields({ value, onChange, ageHint }: Props) {
  const createCountSetter = (name: keyof RuleCounts) => (count: number) => onChange({ [name]: count });
  return (
    <>
      <div className={css.rules}>
        {ruleNames.map((rule) => (
          <WholeNumberInput
            key={rule}
            label={retentionRuleLabels[rule]}
            value={value[rule]}
            min={0}
            max={ruleMax}
            onChange={createCountSetter(rule)}
          />
        ))}
      </div>
      <WholeNumberInput
        label="Minimum age"
        description={ageHint}
        value={value.leastDays}
        min={0}
        max={leastDaysMax}
        suffix=" d"
        onChange={createCountSetter("leastDays")}
      />
    </>
  );
}
