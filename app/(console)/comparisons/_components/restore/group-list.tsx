"use client";

import { IconChevronDown, IconChevronUp } from "@tabler/icons-react";
import { Fragment, type ReactNode, useState } from "react";
import { PlainCheckbox } from "#app/_ui/controls/plain-checkbox.tsx";
import { formatNumber } from "#app/_ui/text/format.ts";
import { KeyName } from "#app/_ui/values/key-name.tsx";
import type { Comparison } from "#core/inspect/comparisons/contract.ts";
import type { DifferenceGroup } from "#core/restore/differences/contract.ts";
import {
  countChosen,
  type DifferenceChoice,
  sizeOf,
  toggleGroups,
  toggleItem,
} from "../../_lib/difference-choice.ts";
import { changeWords } from "../../_lib/difference-words.ts";
import { ItemValues } from "./item-values.tsx";
import css from "./restore.module.css";

type ChoiceProps = { choice: DifferenceChoice; onChange: (choice: DifferenceChoice) => void };
type GroupsProps = ChoiceProps & { groups: readonly DifferenceGroup[] };

export function GroupList({
  title,
  groups,
  comparison,
  ...choosing
}: GroupsProps & { title: string; comparison: Comparison }) {
  if (groups.length === 0) return null;
  return (
    <div className={css.part}>
      <GroupsCheckbox groups={groups} {...choosing}>
        <span className={css.title}>{title}</span>
      </GroupsCheckbox>
      <ul className={css.groups} aria-label={title}>
        {groups.map((group) => (
          <Group key={group.id} group={group} comparison={comparison} {...choosing} />
        ))}
      </ul>
    </div>
  );
}

function GroupsCheckbox({ groups, choice, onChange, children }: GroupsProps & { children: ReactNode }) {
  const count = countChosen(choice, groups);
  const isComplete = count === sizeOf(groups);
  return (
    <PlainCheckbox
      checked={isComplete}
      some={count > 0 && !isComplete}
      onToggle={() => onChange(toggleGroups(choice, groups))}
    >
      {children}
    </PlainCheckbox>
  );
}

function FirstKeys({ group }: { group: DifferenceGroup }) {
  const { title, firstKeys } = group;
  if (firstKeys === undefined) return null;
  const others = sizeOf([group]) - firstKeys.length;
  return (
    <p className={css.firstKeys}>
      {firstKeys.map((key, at) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: long names are cut, and can then be equal
        <Fragment key={at}>
          {at > 0 && ", "}
          <KeyName text={(key.startsWith(title) && key.slice(title.length)) || key} className="" />
        </Fragment>
      ))}
      {others > 0 && ` and ${formatNumber(others)} more`}
    </p>
  );
}

function Group({
  group,
  comparison,
  choice,
  onChange,
}: ChoiceProps & { group: DifferenceGroup; comparison: Comparison }) {
  const [isOpen, setOpen] = useState(false);
  const Chevron = isOpen ? IconChevronUp : IconChevronDown;
  const isChosen = choice.groups.has(group.id);
  const unlisted = sizeOf([group]) - group.items.length;
  return (
    <li>
      <GroupsCheckbox groups={[group]} choice={choice} onChange={onChange}>
        {group.title.endsWith("/") ? <KeyName text={group.title} className="" /> : group.title}
      </GroupsCheckbox>
      <button type="button" className={css.count} aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        {changeWords(group)} <Chevron size={12} aria-hidden />
      </button>
      {!isOpen && <FirstKeys group={group} />}
      {isOpen && (
        <ul className={css.items}>
          {group.items.map(({ id, label, keyId }) => (
            <li key={id}>
              <PlainCheckbox
                checked={isChosen !== choice.exceptions.has(id)}
                onToggle={() => onChange(toggleItem(choice, id))}
              >
                <KeyName text={label} className="" />
              </PlainCheckbox>
              {keyId !== undefined && <ItemValues comparison={comparison} keyId={keyId} label={label} />}
            </li>
          ))}
          {unlisted > 0 && (
            <li className="fs12 t3">
              and {formatNumber(unlisted)} more, {isChosen ? "selected" : "not selected"}
            </li>
          )}
        </ul>
      )}
    </li>
  );
}
