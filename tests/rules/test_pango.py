"""The advice for a machine that cannot make PDF files."""

from govern.kernel.pango import installation_advice


def test_the_advice_names_the_package_manager_of_the_system():
    assert "brew install pango" in installation_advice("darwin")
    assert "apt install libpango" in installation_advice("linux")
