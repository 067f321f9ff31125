import { type ConsulTarget, callConsul } from "../consul-http.ts";
import { waitFor } from "../wait-for.ts";
import { aclWords } from "./consul-acls.ts";

/**
 * Before 1.11, a client starts in the legacy ACL mode. For about a second, it denies `acl = "write"` to all management
 * tokens except the initial one. Its tag `acls` changes too early to tell, so this asks with a temporary token.
 */
export async function waitForClientAcls(server: ConsulTarget, httpAddress: string): Promise<void> {
  const acls = aclWords(server);
  const { AccessorID, SecretID: token } = await acls.token(["global-management"]);
  await waitFor("the client to accept a management token", async () => {
    const [answer] = await callConsul<{ Allow: boolean }[]>(
      { httpAddress, token },
      "POST",
      "/v1/internal/acl/authorize",
      [{ Resource: "acl", Access: "write" }],
    );
    return answer?.Allow === true || null;
  });
  await acls.remove(`token/${AccessorID}`);
}
