import { Note } from "#app/_ui/status/note.tsx";

/** For a link to a key's history that names no datacenter. */
export function KeyNote({ name }: { name: string }) {
  if (name === "") return null;
  return (
    <Note>
      Choose a datacenter to see the history of <bdi className="mono">{name}</bdi>.
    </Note>
  );
}
