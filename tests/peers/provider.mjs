// A certified provider with its own pages for development: any password is right, and the login is the subject.
import Provider from "oidc-provider";

const { PORT, REDIRECT_URI } = process.env;
const client = { client_id: "govern", client_secret: "secret of the test", redirect_uris: [REDIRECT_URI] };
new Provider(`http://localhost:${PORT}`, { clients: [client], cookies: { keys: [PORT] } }).listen(PORT, "127.0.0.1");
