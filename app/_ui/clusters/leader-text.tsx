import type { DatacenterHealth } from "#core/platform/clusters/contract.ts";
import { describeLeader } from "#core/platform/clusters/names.ts";
import { StateText } from "../status/state-text.tsx";

/** A node name can be a whole host name, which must leave room for the datacenter's name. */
const nameStyle = { display: "inline-block", maxWidth: "min(26ch, 25vw)", verticalAlign: "bottom" } as const;

/** `leader consul-1`, or the reason why there is none. */
export function LeaderText({ health }: { health: DatacenterHealth }) {
  switch (health.state) {
    case "ok":
      return (
        <StateText
          small
          state="ok"
          word={
            <>
              leader{" "}
              <span className="mono trunc" style={nameStyle} title={health.leader ?? undefined}>
                {describeLeader(health) ?? "known"}
              </span>
            </>
          }
        />
      );
    case "no_leader":
      return <StateText small state="failed" word="No cluster leader" />;
    case "unreachable":
      return <StateText small state="failed" word="Unreachable" />;
    case "unknown":
      return (
        <StateText
          small
          state="missing"
          word={health.problem === null ? "Not checked yet" : "Rate-limited"}
        />
      );
    default:
      return health.state satisfies never;
  }
}
