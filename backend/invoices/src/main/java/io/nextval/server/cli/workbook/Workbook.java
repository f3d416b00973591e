package io.nextval.server.cli.workbook;

import io.nextval.server.cli.spill.IndexedSpill;

import org.apache.poi.openxml4j.exceptions.InvalidFormatException;
import org.apache.poi.openxml4j.exceptions.OpenXML4JRuntimeException;
import org.apache.poi.openxml4j.opc.OPCPackage;
import org.apache.poi.openxml4j.opc.PackagePart;
import org.apache.poi.openxml4j.opc.PackageRelationship;
import org.apache.poi.openxml4j.util.ZipFileZipEntrySource;
import org.apache.poi.openxml4j.util.ZipSecureFile;
import org.apache.poi.poifs.filesystem.POIFSFileSystem;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.zip.ZipEntry;

import javax.xml.stream.XMLStreamException;

/** An open .xlsx file. Its shared strings are in a temporary file. One thread. */
public final class Workbook implements Closeable {
    private static final String SAVE_AS = "; save it as an Excel workbook (.xlsx) or as CSV";

    /** POI holds the lists of parts and the properties in the heap. */
    private static final long LIST_BYTES_MAX = 32L << 20;

    private final ZipSecureFile zip;
    private final long fileBytes;
    private final IndexedSpill strings = new IndexedSpill();
    private final List<Sheet> sheets = new ArrayList<>();
    private NumberFormats formats = new NumberFormats(false);

    /** A sheet that can have cells, unlike one with only a chart. */
    public static final class Sheet {
        private final String name;
        private final boolean hidden;
        private final PackagePart part;

        private Sheet(String name, boolean hidden, PackagePart part) {
            this.name = name;
            this.hidden = hidden;
            this.part = part;
        }

        public String name() {
            return name;
        }

        public boolean isHidden() {
            return hidden;
        }
    }

    private Workbook(ZipSecureFile zip, long fileBytes) {
        this.zip = zip;
        this.fileBytes = fileBytes;
    }

    /** Opens a file for which {@link Container#of} is not {@link Container#NONE}. */
    public static Workbook open(Path file) throws IOException {
        if (Container.of(file) == Container.OLE) {
            throw new UnreadableWorkbook(
                    isEncrypted(file)
                            ? "the workbook is encrypted; open it with its password, and save a copy without one"
                            : "the file has the format of Office 97 to 2003, such as .xls"
                                    + SAVE_AS);
        }
        // PartReader has the limits. POI's would refuse a workbook with many images, or with styles
        // that compress very well.
        ZipSecureFile.setMinInflateRatio(0);
        ZipSecureFile.setMaxFileCount(Integer.MAX_VALUE);
        Workbook workbook;
        try {
            workbook = new Workbook(new ZipSecureFile(file.toFile()), file.toFile().length());
        } catch (IOException e) {
            throw UnreadableWorkbook.damaged("its list of contents cannot be read");
        }
        boolean opened = false;
        try {
            workbook.read(workbook.mainPart());
            opened = true;
            return workbook;
        } catch (InvalidFormatException
                | OpenXML4JRuntimeException
                | XMLStreamException
                | IllegalArgumentException e) {
            throw UnreadableWorkbook.damaged(e);
        } finally {
            if (!opened) {
                workbook.close();
            }
        }
    }

    private static boolean isEncrypted(Path file) throws UnreadableWorkbook {
        try (POIFSFileSystem parts = new POIFSFileSystem(file.toFile(), true)) {
            return parts.getRoot().hasEntry("EncryptedPackage");
        } catch (IOException | RuntimeException e) {
            throw new UnreadableWorkbook(
                    "the file is an encrypted workbook or has the format .xls, and may be damaged"
                            + SAVE_AS
                            + ", without a password");
        }
    }

    private PackagePart mainPart() throws UnreadableWorkbook, InvalidFormatException {
        if (zip.getEntry("mimetype") != null && zip.getEntry("META-INF/manifest.xml") != null) {
            throw new UnreadableWorkbook(
                    "the file has the OpenDocument format, such as .ods" + SAVE_AS);
        } else if (zip.getEntry("[Content_Types].xml") == null) {
            throw new UnreadableWorkbook(
                    "the file is a zip archive, but no .xlsx workbook; extract the export with unzip, or save the spreadsheet as .xlsx or as CSV");
        }
        for (ZipEntry entry : Collections.list(zip.getEntries())) {
            if (entry.getSize() > LIST_BYTES_MAX
                    && entry.getName()
                            .matches("(?i)\\[Content_Types].xml|.*\\.rels|docProps/core.xml")) {
                throw new TooLarge(
                        "a list of parts of more than " + (LIST_BYTES_MAX >> 20) + " MiB");
            }
        }
        OPCPackage parts = OPCPackage.open(new ZipFileZipEntrySource(zip));
        for (PackageRelationship link : parts.getRelationships()) {
            PackagePart part = leadsTo(link, "officeDocument") ? parts.getPart(link) : null;
            String type = part == null ? "" : part.getContentType();
            if (type.contains("sheet.binary")) {
                throw new UnreadableWorkbook("the workbook has the binary format .xlsb" + SAVE_AS);
            } else if (part != null
                    && (type.contains("spreadsheetml") || type.contains("ms-excel"))) {
                return part;
            }
        }
        throw new UnreadableWorkbook(
                "the file is an Office document, but no workbook; give an .xlsx or a CSV file");
    }

    /** The strict and the transitional form have different prefixes. */
    private static boolean leadsTo(PackageRelationship link, String kind) {
        return link.getRelationshipType().endsWith("/" + kind);
    }

    private void read(PackagePart main)
            throws IOException, InvalidFormatException, XMLStreamException {
        try (PartReader xml = new PartReader(main, fileBytes)) {
            while (xml.nextWithin("workbook")) {
                if (xml.is("workbookPr") && xml.attribute("date1904").matches("1|true")) {
                    formats = new NumberFormats(true);
                } else if (xml.is("sheet")) {
                    addSheet(main, xml);
                }
            }
        }
        for (PackageRelationship link : main.getRelationships()) {
            if (leadsTo(link, "styles")) {
                try (PartReader xml = new PartReader(main.getRelatedPart(link), fileBytes)) {
                    formats.read(xml);
                }
            } else if (leadsTo(link, "sharedStrings")) {
                try (PartReader xml = new PartReader(main.getRelatedPart(link), fileBytes)) {
                    while (xml.nextWithin("sst")) {
                        if (xml.is("si")) {
                            strings.add(xml.richText());
                        }
                    }
                }
            }
        }
    }

    private void addSheet(PackagePart main, PartReader xml)
            throws InvalidFormatException, UnreadableWorkbook {
        String id = xml.attribute("id");
        if (id.isEmpty()) {
            return; // a module of macros
        }
        PackageRelationship link = main.getRelationship(id);
        if (link == null) {
            throw UnreadableWorkbook.damaged("a sheet is missing");
        } else if (leadsTo(link, "worksheet")) {
            sheets.add(
                    new Sheet(
                            xml.attribute("name"),
                            xml.attribute("state").matches("hidden|veryHidden"),
                            main.getRelatedPart(link)));
        }
    }

    /** The sheets in the order of their tabs, including hidden ones. */
    public List<Sheet> sheets() {
        return List.copyOf(sheets);
    }

    /** Starts to read a sheet from its first row. */
    public SheetReader rows(Sheet sheet) throws UnreadableWorkbook {
        try {
            return new SheetReader(new PartReader(sheet.part, fileBytes), strings, formats);
        } catch (IOException | XMLStreamException | TooLarge e) {
            throw UnreadableWorkbook.damaged(e);
        }
    }

    @Override
    public void close() throws IOException {
        try {
            zip.close();
        } finally {
            strings.close();
        }
    }
}
