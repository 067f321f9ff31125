import { closest, distance } from "fastest-levenshtein";
import { parsePostgresqlUrl } from "./address.ts";

/** Parameters of the URL that the driver knows under the same name. */
export const driverParameters = [
  "application_name",
  "fallback_application_name",
  "options",
  "sslnegotiation",
  "lock_timeout",
  "idle_in_transaction_session_timeout",
];
const usedParameters = [
  ...driverParameters,
  "channel_binding",
  "connect_timeout",
  "dbname",
  "host",
  "hostaddr",
  "password",
  "port",
  "schema",
  "ssl",
  "sslcert",
  "sslkey",
  "sslmode",
  "sslpassword",
  "sslrootcert",
  "target_session_attrs",
  "uselibpqcompat",
  "user",
];

/** A warning for each parameter without effect. It has no values, which can be passwords. */
export function describeIgnoredParameters(url: string): string[] {
  const ignored = Object.keys(parsePostgresqlUrl(url).parameters).filter(
    (name) => !usedParameters.includes(name),
  );
  return ignored.map((name) => {
    const similar = closest(name.toLowerCase(), usedParameters);
    const hint = distance(name.toLowerCase(), similar) <= 2 ? ` Did you mean ${similar}?` : "";
    return `Snapkeep ignores the parameter ${JSON.stringify(name)} in the URL of the database.${hint}`;
  });
}
