package io.nextval.server.cli.workbook;

import org.apache.poi.openxml4j.opc.PackagePart;

import java.io.Closeable;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * Streams the XML of one part of a workbook. It ignores namespaces, so that it reads the strict and
 * the transitional form alike. One thread.
 */
final class PartReader implements Closeable {
    /** How a workbook writes a character that XML does not allow. */
    private static final Pattern ESCAPE = Pattern.compile("_x(\\p{XDigit}{4})_");

    /**
     * The most XML of a row, a text or any other element. Excel allows 32,767 characters in a cell.
     */
    static final int ITEM_BYTES_MAX = 16 << 20;

    /** A sheet compresses to between a fifth and a fiftieth. */
    private static final int RATIO_MAX = 200;

    private static final long GRACE_BYTES = 256L << 20;

    private final InputStream in;
    private final XMLStreamReader xml;

    private long bytes;
    private long itemStart;
    private boolean inItem;

    /** Opens a part of a workbook whose file has the given size. */
    PartReader(PackagePart part, long fileBytes) throws IOException, XMLStreamException {
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        // No entity can expand without a DTD, but these limits count each escaped ampersand too.
        factory.setProperty("jdk.xml.maxGeneralEntitySizeLimit", "0");
        factory.setProperty("jdk.xml.totalEntitySizeLimit", "0");
        factory.setProperty("jdk.xml.maxElementDepth", "1000");
        in =
                new FilterInputStream(part.getInputStream()) {
                    @Override
                    public int read(byte[] target, int from, int length) throws IOException {
                        int count = super.read(target, from, length);
                        bytes += Math.max(0, count);
                        if (bytes - itemStart > ITEM_BYTES_MAX) {
                            throw new TooLarge(
                                    "a row or a text of more than "
                                            + (ITEM_BYTES_MAX >> 20)
                                            + " MiB");
                        } else if (bytes > GRACE_BYTES && bytes / RATIO_MAX > fileBytes) {
                            throw new TooLarge(
                                    "a part that expands to more than "
                                            + RATIO_MAX
                                            + " times the size of the file");
                        }
                        return count;
                    }
                };
        xml = factory.createXMLStreamReader(in);
    }

    /** Moves to the start of the next element; returns false at the end of an element so named. */
    boolean nextWithin(String parent) throws XMLStreamException {
        while (xml.hasNext()) {
            if (!inItem) {
                itemStart = bytes;
            }
            int event = xml.next();
            if ((event == XMLStreamConstants.START_ELEMENT
                            || event == XMLStreamConstants.END_ELEMENT)
                    && (is("row") || is("si"))) {
                inItem = event == XMLStreamConstants.START_ELEMENT;
            }
            if (event == XMLStreamConstants.START_ELEMENT) {
                return true;
            } else if (event == XMLStreamConstants.END_ELEMENT && is(parent)) {
                return false;
            }
        }
        return false;
    }

    boolean is(String element) {
        return xml.getLocalName().equals(element);
    }

    /** Empty if the element has no such attribute. */
    String attribute(String name) {
        for (int i = 0; i < xml.getAttributeCount(); i++) {
            if (xml.getAttributeLocalName(i).equals(name)) {
                return xml.getAttributeValue(i);
            }
        }
        return "";
    }

    String text() throws XMLStreamException {
        String text = xml.getElementText();
        return text.contains("_x")
                ? ESCAPE.matcher(text)
                        .replaceAll(
                                escape ->
                                        Matcher.quoteReplacement(
                                                Character.toString(
                                                        Integer.parseInt(escape.group(1), 16))))
                : text;
    }

    /** Reads an element whose text may be in several runs, and leaves out phonetic guides. */
    String richText() throws XMLStreamException {
        String element = xml.getLocalName();
        StringBuilder text = new StringBuilder();
        while (nextWithin(element)) {
            if (is("t")) {
                text.append(text());
            } else if (is("rPh")) {
                while (nextWithin("rPh")) {
                    // The guide has elements named t too.
                }
            }
        }
        return text.toString();
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
