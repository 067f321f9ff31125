/** `NS` for `night-shift`. */
export function toActorInitials(name: string): string {
  const [first = "", second = ""] = name.split(/[._\s-]+/).filter((part) => part !== "");
  return (second === "" ? first.slice(0, 2) : `${first.charAt(0)}${second.charAt(0)}`).toUpperCase();
}
