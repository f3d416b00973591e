package io.nextval.sql.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.rules.Per;

import org.bouncycastle.crypto.fpe.FPEFF1Engine;
import org.bouncycastle.crypto.params.FPEParameters;
import org.bouncycastle.crypto.params.KeyParameter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.SplittableRandom;

/** FF1 against NIST's samples, and the field {X} against Bouncy Castle's FF1. */
@Timeout(60)
final class Ff1Test {
    private static final String KEY =
            "2b7e151628aed2a6abf7158809cf4f3cef4359d8d580aa4f7f036d6f04fc6a94";

    /** The nine FF1 samples that NIST publishes for SP 800-38G. */
    @ParameterizedTest
    @CsvSource({
        "128, 10, '', 0123456789, 2433477484",
        "128, 10, 39383736353433323130, 0123456789, 6124200773",
        "128, 36, 3737373770717273373737, 0123456789abcdefghi, a9tv40mll9kdu509eum",
        "192, 10, '', 0123456789, 2830668132",
        "192, 10, 39383736353433323130, 0123456789, 2496655549",
        "192, 36, 3737373770717273373737, 0123456789abcdefghi, xbj3kv35jrawxv32ysr",
        "256, 10, '', 0123456789, 6657667009",
        "256, 10, 39383736353433323130, 0123456789, 1001623463",
        "256, 36, 3737373770717273373737, 0123456789abcdefghi, xs8a0azh2avyalyzuwd"
    })
    void matchesTheSamplesOfNist(
            int bits, int radix, String tweak, String plain, String scrambled) {
        Ff1 ff1 =
                new Ff1(
                        new Secret(KEY.substring(0, bits / 4)),
                        radix,
                        plain.length(),
                        HexFormat.of().parseHex(tweak));
        assertThat(ff1.encrypt(halves(plain, radix))).isEqualTo(halves(scrambled, radix));
        assertThat(ff1.decrypt(halves(scrambled, radix))).isEqualTo(halves(plain, radix));
    }

    private static Ff1.Halves halves(String numerals, int radix) {
        int half = numerals.length() / 2;
        return new Ff1.Halves(
                Long.parseLong(numerals.substring(0, half), radix),
                Long.parseLong(numerals.substring(half), radix));
    }

    /** Computes the texts as docs/reference/formats.md describes them. */
    @Test
    void everyWidthMatchesAnIndependentImplementation() {
        SplittableRandom random = new SplittableRandom(20270101);
        for (int run = 0; run < 3_000; run++) {
            boolean base32 = random.nextBoolean();
            String alphabet = base32 ? "0123456789ABCDEFGHJKMNPQRSTVWXYZ" : "0123456789";
            int width = base32 ? random.nextInt(4, 13) : random.nextInt(6, 19);
            byte[] key = new byte[8 * random.nextInt(2, 5)];
            random.nextBytes(key);
            String series = "aü数".repeat(random.nextInt(8)) + "x".repeat(random.nextInt(16));
            LocalDate date = LocalDate.of(2026, 1, 1).plusDays(random.nextInt(2_000));
            long number =
                    random.nextLong(
                            BigInteger.valueOf(alphabet.length()).pow(width).longValueExact());

            byte[] name = series.getBytes(StandardCharsets.UTF_8);
            int period =
                    1 + (int) ChronoUnit.DAYS.between(LocalDate.of(1, 1, 1), date.withDayOfYear(1));
            FPEFF1Engine engine = new FPEFF1Engine();
            engine.init(
                    true,
                    new FPEParameters(
                            new KeyParameter(key),
                            alphabet.length(),
                            ByteBuffer.allocate(4 + name.length).putInt(period).put(name).array()));
            byte[] numerals = new byte[width];
            long rest = number;
            for (int i = width - 1; i >= 0; i--, rest /= alphabet.length()) {
                numerals[i] = (byte) (rest % alphabet.length());
            }
            engine.processBlock(numerals.clone(), 0, width, numerals, 0);
            StringBuilder expected = new StringBuilder(date.getYear() + "-");
            for (byte numeral : numerals) {
                expected.append(alphabet.charAt(numeral));
            }

            Numbering numbering =
                    new Numbering(
                                    true,
                                    Per.YEAR,
                                    1,
                                    "",
                                    "{YYYY}-{X:" + width + (base32 ? ":base32}" : "}"))
                            .withSecret(new Secret(HexFormat.of().formatHex(key)));
            assertThat(numbering.code(series, Days.of(date), number))
                    .as(numbering.format())
                    .isEqualTo(expected.toString());
        }
    }
}
