package io.nextval.sql.model;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Arrays;

import javax.crypto.Cipher;
import javax.crypto.spec.SecretKeySpec;

/**
 * FF1 of NIST SP 800-38G: a keyed permutation of the strings of one length over one radix. A string
 * is given as the numbers that its two halves stand for. Each half must be below 2^55, so the
 * standard's S is a prefix of one AES block. Not thread-safe.
 */
final class Ff1 {
    private static final int ROUNDS = 10;
    private static final int BLOCK = 16;

    /** The standard's A and B. The left half has {@code length / 2} numerals. */
    record Halves(long left, long right) {}

    /**
     * AES with the key that a thread used last, because a key schedule costs more than a number.
     */
    private static final class Aes {
        private final Cipher cipher;
        private Secret key = Secret.NONE;

        @SuppressWarnings("InsecureCryptoUsage") // FF1 is defined on the bare block cipher.
        Aes() {
            try {
                cipher = Cipher.getInstance("AES/ECB/NoPadding");
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException("every Java runtime has AES", e);
            }
        }

        /** One step of CBC-MAC: encrypts the block that the state and the input add up to. */
        void chain(Secret secret, byte[] state, byte[] input, int from) {
            for (int i = 0; i < BLOCK; i++) {
                state[i] ^= input[from + i];
            }
            try {
                if (!secret.equals(key)) {
                    cipher.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(secret.bytes(), "AES"));
                    key = secret;
                }
                int unused = cipher.update(state, 0, BLOCK, state, 0);
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException("this Java runtime refuses an AES key", e);
            }
        }
    }

    private static final ThreadLocal<Aes> AES = ThreadLocal.withInitial(Aes::new);

    private final Aes aes = AES.get();
    private final Secret secret;
    private final long leftSize;
    private final long rightSize;

    /** The standard's b: the bytes of a half. */
    private final int halfBytes;

    /** The CBC-MAC of all blocks of P and Q but the last, which no round changes. */
    private final byte[] prefix = new byte[BLOCK];

    private final byte[] lastBlock;

    Ff1(Secret secret, int radix, int length, byte[] tweak) {
        this.secret = secret;
        leftSize = power(radix, length / 2);
        rightSize = power(radix, length - length / 2);
        halfBytes = (Long.SIZE - Long.numberOfLeadingZeros(rightSize - 1) + 7) / 8;
        int blocksOfQ = (tweak.length + 1 + halfBytes + BLOCK - 1) / BLOCK;
        byte[] input =
                ByteBuffer.allocate(BLOCK * (1 + blocksOfQ))
                        .put(new byte[] {1, 2, 1, 0})
                        .putShort((short) radix)
                        .put((byte) ROUNDS)
                        .put((byte) (length / 2))
                        .putInt(length)
                        .putInt(tweak.length)
                        .put(tweak)
                        .array();
        for (int from = 0; from < input.length - BLOCK; from += BLOCK) {
            aes.chain(secret, prefix, input, from);
        }
        lastBlock = Arrays.copyOfRange(input, input.length - BLOCK, input.length);
    }

    static long power(int radix, int exponent) {
        long power = 1;
        for (int i = 0; i < exponent; i++) {
            power = Math.multiplyExact(power, radix);
        }
        return power;
    }

    /** The image of a number below radix^length. */
    long encrypt(long number) {
        return joined(encrypt(split(number)));
    }

    Halves encrypt(Halves plain) {
        long a = plain.left();
        long b = plain.right();
        for (int round = 0; round < ROUNDS; round++) {
            long c = (a + roundValue(round, b)) % modulus(round);
            a = b;
            b = c;
        }
        return new Halves(a, b);
    }

    /** The inverse of {@link #encrypt(long)}. */
    long decrypt(long number) {
        return joined(decrypt(split(number)));
    }

    Halves decrypt(Halves scrambled) {
        long a = scrambled.left();
        long b = scrambled.right();
        for (int round = ROUNDS - 1; round >= 0; round--) {
            long c = Math.floorMod(b - roundValue(round, a), modulus(round));
            b = a;
            a = c;
        }
        return new Halves(a, b);
    }

    private Halves split(long number) {
        return new Halves(number / rightSize, number % rightSize);
    }

    private long joined(Halves halves) {
        return halves.left() * rightSize + halves.right();
    }

    private long modulus(int round) {
        return round % 2 == 0 ? leftSize : rightSize;
    }

    /** The standard's y, reduced by the modulus of its round. */
    private long roundValue(int round, long half) {
        lastBlock[BLOCK - halfBytes - 1] = (byte) round;
        for (int i = 0; i < halfBytes; i++) {
            lastBlock[BLOCK - 1 - i] = (byte) (half >>> (8 * i));
        }
        byte[] mac = prefix.clone();
        aes.chain(secret, mac, lastBlock, 0);
        long y = Long.remainderUnsigned(ByteBuffer.wrap(mac).getLong(), modulus(round));
        for (int i = Long.BYTES; i < 4 * ((halfBytes + 3) / 4) + 4; i++) {
            y = (y << 8 | (mac[i] & 0xFF)) % modulus(round);
        }
        return y;
    }
}
