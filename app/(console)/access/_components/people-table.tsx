"use client";
import { IconBan, IconKey } from "@tabler/icons-react";
import { unknownText } from "#app/_ui/format.ts";
import { Tag } from "#app/_ui/state-badge.tsx";
import { StateText } from "#app/_ui/state-text.tsx";
import type { Column } from "#app/_ui/table/column.ts";
import { SortableTable } from "#app/_ui/table/sortable-table.tsx";
import { Ago } from "#app/_ui/time.tsx";
import type { PersonView } from "#core/access/contract.ts";
import { isWeaklyGuarded, secondFactorWords, waysWords } from "../_lib/person-words.ts";
import css from "./access.module.css";
import { GrantList } from "./grant-list.tsx";
import { PersonMenu, type PersonMenuAct } from "./person-menu.tsx";

type Props = {
  people: readonly PersonView[];
  onAct: (act: PersonMenuAct, person: PersonView) => void;
};

const rolesOf = ({ grants }: PersonView): string => grants.map(({ role }) => role).join(" ");

const columns: readonly Column<PersonView>[] = [
  { head: "Name", cell: (person) => <PersonName person={person} />, sortBy: ({ name }) => name },
  {
    head: "Roles",
    wraps: true,
    phone: "value",
    cell: ({ grants }) => <GrantList grants={grants} />,
    sortBy: (person) => rolesOf(person) || null,
  },
  {
    head: "Sign-in method",
    className: "t2",
    phone: "value",
    cell: ({ ways }) => waysWords(ways),
    sortBy: ({ ways }) => waysWords(ways),
  },
  {
    head: "Two-factor",
    cell: (person) => <SecondFactor person={person} />,
    sortBy: ({ ways }) => secondFactorWords(ways) ?? "",
  },
  {
    head: "Last sign-in",
    className: "tn",
    cell: ({ lastSignInAt: at }) =>
      at === null ? <span className="t3">never</span> : <Ago at={at} suffix=" ago" />,
    sortBy: ({ lastSignInAt }) => lastSignInAt ?? "",
    sortFirst: "descending",
  },
  {
    head: "Sessions",
    numeric: true,
    cell: ({ sessions }) => sessions,
    sortBy: ({ sessions }) => sessions,
    sortFirst: "descending",
  },
  {
    head: "State",
    columnClass: css.behindNumber,
    phone: "side",
    cell: (person) => <PersonState person={person} />,
  },
];

export function PeopleTable({ people, onAct }: Props) {
  return (
    <SortableTable
      label="Users"
      columns={columns}
      rows={people}
      rowKey={({ id }) => id}
      filter={{ label: "Filter users", text: (person) => `${person.name} ${rolesOf(person)}` }}
      look={({ disabledAt }) => ({ tone: disabledAt === null ? undefined : "muted" })}
      actions={(person) => <PersonMenu person={person} onAct={onAct} />}
    />
  );
}

function PersonName({ person }: { person: PersonView }) {
  return (
    <span className="row" style={{ gap: 6 }}>
      <span className="med trunc">{person.name}</span>
      {person.you && <Tag>you</Tag>}
      {person.breakGlass && <Tag>break-glass</Tag>}
    </span>
  );
}

function SecondFactor({ person }: { person: PersonView }) {
  const words = secondFactorWords(person.ways);
  if (words !== null) return <span className="t2">{words}</span>;
  return isWeaklyGuarded(person) ? (
    <StateText state="warning" word="none" small />
  ) : (
    <span className="t3">none</span>
  );
}

function PersonState({ person }: { person: PersonView }) {
  if (person.disabledAt !== null) {
    return (
      <span className="nowrap c-idle">
        <IconBan size={15} aria-hidden /> Disabled
      </span>
    );
  }
  if (person.mustChangePassword) {
    return (
      <span className="nowrap t2" title="Has a one-time password and hasn't set their own yet">
        <IconKey size={15} className="t3" aria-hidden /> One-time password
      </span>
    );
  }
  if (person.grants.length === 0) return <span className="t3">No role</span>;
  return <span className="t3">{person.lastSignInAt === null ? unknownText : "Active"}</span>;
}
