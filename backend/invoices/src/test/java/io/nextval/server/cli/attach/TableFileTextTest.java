package io.nextval.server.cli.attach;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TableFileTextTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = ' ',
            value = {
                "//a:made;up7@h:1/shop //a@h:1/shop",
                "//a:p@ss@h/shop?ssl=true //a@h/shop?ssl=true",
                "//(host=h,user=b,password=madeup8)/shop //(host=h,user=b)/shop",
                "//(password=p,host=h)/shop //(host=h)/shop",
                "//address=(host=h)(password=p)(port=1)/shop //address=(host=h)(port=1)/shop",
                "//h:1/shop?password=a;b&ssl=true //h:1/shop?ssl=true",
                "//h:1/shop?user=a@b&trustCertificateKeyStorePassword=p //h:1/shop?user=a@b",
                "//h:1/shop?password1=p&password2=q //h:1/shop",
                "//h:1,g:2/shop?user=a@b //h:1,g:2/shop?user=a@b"
            })
    void removesThePasswordAndNothingElse(String url, String rest) {
        assertThat(TableFileText.withoutPassword("jdbc:mysql:" + url))
                .isEqualTo("jdbc:mysql:" + rest);
    }
}
