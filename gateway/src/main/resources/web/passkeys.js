// Passkeys: the browser's part of Web Authentication.

import { api } from './api.js';

/** Passkeys are bound to a domain. They are unavailable if the page was opened by IP address. */
export const hasPasskeys = Boolean(window.PublicKeyCredential?.parseRequestOptionsFromJSON) &&
  !/^[\d.]+$|^\[/.test(location.hostname);

/** @param {{name: string, password: string, present_code?: string}} fields its name, and the credentials that confirm it */
export async function createPasskey(fields) {
  const publicKey = PublicKeyCredential.parseCreationOptionsFromJSON(await api.newPasskeyOptions());
  const { response } = (await navigator.credentials.create({ publicKey })).toJSON();
  return api.addPasskey({ ...fields, client_data: response.clientDataJSON, attestation: response.attestationObject });
}

/** Prompts for a passkey and returns the assertion for the login request. */
export async function usePasskey(options) {
  const publicKey = PublicKeyCredential.parseRequestOptionsFromJSON(options);
  const { id, response } = (await navigator.credentials.get({ publicKey })).toJSON();
  return { credential_id: id, client_data: response.clientDataJSON, authenticator_data: response.authenticatorData,
    signature: response.signature, user_handle: response.userHandle };
}
