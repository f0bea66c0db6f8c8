"""Tables as people save them: CSV, XLSX, ODS and XLS, read into headings and rows. Pure.

Words: a *sheet* is the table found in a file: its *headings*, and its rows by their number in the file. What stands
above the headings, sums, and headings between the rows belong to no row; they are *left out*, and told.
"""
