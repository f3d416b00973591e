package io.nextval.sql;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class ArchitectureTest {
    private static final JavaClasses SQL =
            new ClassFileImporter()
                    .withImportOption(new ImportOption.DoNotIncludeTests())
                    .importPackages("io.nextval.sql");

    @Test
    void calciteStaysBehindTheParserThatGivesItsTree() {
        noClasses()
                .that()
                .resideInAnyPackage(
                        "io.nextval.sql",
                        "io.nextval.sql.error",
                        "io.nextval.sql.model",
                        "io.nextval.sql.statement")
                .and()
                .doNotHaveSimpleName("Parser")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("org.apache.calcite..", "io.nextval.sql.parser..")
                .check(SQL);
    }

    @Test
    void textsKnowNoStatementsAndStatementsNoReaders() {
        noClasses()
                .that()
                .resideInAPackage("io.nextval.sql.text")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("io.nextval.sql.statement")
                .check(SQL);
        noClasses()
                .that()
                .resideInAnyPackage("io.nextval.sql.statement", "io.nextval.sql.text")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("io.nextval.sql.reading..")
                .check(SQL);
    }

    @Test
    void packagesHaveNoCycles() {
        slices().matching("io.nextval.(**)").should().beFreeOfCycles().check(SQL);
    }

    @Test
    void nothingOfNextvalButTheGeneratedParserAndTheRulesIsUsed() {
        classes()
                .that()
                .resideInAPackage("io.nextval.sql..")
                .and()
                .resideOutsideOfPackage("io.nextval.sql.parser..")
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(
                        "java..",
                        "javax.crypto..",
                        "org.apache.calcite..",
                        "com.google.common.collect..", // types of Calcite's fields
                        "org.jspecify..",
                        "io.nextval.rules",
                        "io.nextval.sql..")
                .check(SQL);
    }
}
