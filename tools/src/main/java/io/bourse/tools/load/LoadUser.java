package io.bourse.tools.load;

/** A user created for generated load, with its API key. */
record LoadUser(String userId, String apiKey, String apiSecret) {
}
