import { type ConsulTarget, callConsul } from "../consul-http.ts";
import { waitFor } from "../wait-for.ts";

/**
 * Before 1.11, a client starts in the legacy ACL mode. For about a second, it denies `acl = "write"` to all management
 * tokens except the initial one. Its tag `acls` changes too early to tell, so this asks with a temporary token.
 */
export async function waitForClientAcls(server: ConsulTarget, httpAddress: string): Promise<void> {
  const { AccessorID, SecretID: token } = await callConsul<{ AccessorID: string; SecretID: string }>(
    server,
    "PUT",
    "/v1/acl/token",
    { Policies: [{ Name: "global-management" }] },
  );
  await waitFor("the client to accept a management token", async () => {
    const [answer] = await callConsul<{ Allow: boolean }[]>(
      { httpAddress, token },
      "POST",
      "/v1/internal/acl/authorize",
      [{ Resource: "acl", Access: "write" }],
    );
    return answer?.Allow === true || null;
  });
  await callConsul(server, "DELETE", `/v1/acl/token/${AccessorID}`);
}
