"use client";

import { IconChevronDown, IconChevronUp } from "@tabler/icons-react";
import { useState } from "react";
import { PlainCheckbox } from "#app/_ui/controls/plain-checkbox.tsx";
import { formatNumber } from "#app/_ui/text/format.ts";
import { KeyNameText } from "#app/_ui/values/key-name.tsx";
import { formatRecordNames } from "#core/inspect/changes/names.ts";
import type { PickGroup } from "#core/monitoring/datacenters/contract.ts";
import { useLeftOutTokens } from "../_lib/left-out-tokens.tsx";
import { PhraseText } from "./phrase-text.tsx";
import css from "./rail.module.css";

const firstNames = 6;

type Choice = {
  isChosen: (group: PickGroup) => boolean;
  onToggle: (group: PickGroup) => void;
  onToggleToken: (accessorId: string) => void;
};

const hasOnlyTokens = ({ selections }: PickGroup): boolean =>
  selections.length > 0 &&
  selections.every((selection) => "kind" in selection && selection.kind === "acl-token");

export function MissingRecordGroups({
  title,
  label,
  groups,
  ...choice
}: Choice & { title: string; label: string; groups: readonly PickGroup[] }) {
  return (
    <div className={css.groups}>
      <h3>{title}</h3>
      <ul aria-label={label}>
        {groups.map((group, index) => (
          <Group
            key={group.id}
            group={group}
            startsOpen={group.isPreselected && (index === 0 || hasOnlyTokens(group))}
            {...choice}
          />
        ))}
      </ul>
    </div>
  );
}

/** A folder or records of one type. Without a checkbox, only a full restore brings it back. */
function Group({ group, startsOpen, ...choice }: Choice & { group: PickGroup; startsOpen: boolean }) {
  const { isChosen, onToggle } = choice;
  const leftOutTokens = useLeftOutTokens().accessorIds;
  const [isOpen, setOpen] = useState(startsOpen);
  const { countText, note, names, selections } = group;
  const Chevron = isOpen ? IconChevronUp : IconChevronDown;
  const title = (
    <span className={css.title}>
      <PhraseText phrase={group.title} />
    </span>
  );
  return (
    <li>
      {selections.length === 0 ? (
        <span className={css.fixed}>{title}</span>
      ) : (
        <PlainCheckbox
          checked={isChosen(group)}
          some={isChosen(group) && names.some((name) => leftOutTokens.includes(name))}
          onToggle={() => onToggle(group)}
        >
          {title}
        </PlainCheckbox>
      )}
      {names.length === 0 ? (
        <span className={css.count}>{countText}</span>
      ) : (
        <button type="button" className={css.count} aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
          {countText} <Chevron size={12} aria-hidden />
        </button>
      )}
      {note !== "" && <p className={css.more}>{note}</p>}
      {isOpen && names.length > 0 && <Names group={group} {...choice} />}
    </li>
  );
}

function Names({ group, isChosen, onToggleToken }: Choice & { group: PickGroup }) {
  const leftOutTokens = useLeftOutTokens().accessorIds;
  const { names } = group;
  const count = group.nameCount ?? group.count;
  const labels = formatRecordNames(group);
  const hasBoxes = hasOnlyTokens(group) && isChosen(group);
  const [isAll, setAll] = useState(false);
  const visibleNames = isAll ? names : names.slice(0, firstNames);
  return (
    <ul className={`${css.more} ${css.names}`}>
      {visibleNames.map((name, index) => {
        const label = <KeyNameText text={labels[index] ?? name} className="" />;
        return (
          <li key={name}>
            {hasBoxes ? (
              <PlainCheckbox checked={!leftOutTokens.includes(name)} onToggle={() => onToggleToken(name)}>
                {label}
              </PlainCheckbox>
            ) : (
              label
            )}
          </li>
        );
      })}
      {count > visibleNames.length && (
        <li>
          {visibleNames.length < names.length ? (
            <button type="button" className="link" onClick={() => setAll(true)}>
              Show {count === names.length ? `${formatNumber(count - visibleNames.length)} more` : "more"}
            </button>
          ) : (
            `and ${formatNumber(count - visibleNames.length)} more`
          )}
        </li>
      )}
    </ul>
  );
}
