using Interview.Web.Hiring.Inviting;

namespace Interview.Web.UnitTests.Hiring;

public sealed class PeopleListTests
{
    [Theory]
    [InlineData("Some Name <name@example.org>")]
    [InlineData("Some Name name@example.org")]
    [InlineData("Some Name, name@example.org")]
    [InlineData("name@example.org; Some Name")]
    [InlineData("Some\tName\tname@example.org")]
    [InlineData("\"Some Name\" <name@example.org>")]
    [InlineData("\uFEFFName,E-Mail\r\n\"Some Name\",\"name@example.org\"\r\n")]
    [InlineData("Email;First name;City;Last name\nname@example.org;Some;Paris;Name")]
    [InlineData("username,password,lastname,firstname,email,course1\nu1,x,Name,Some,name@example.org,DS1")]
    [InlineData("Student,ID,SIS Login ID,Section\n  Points Possible,,,\nSome Name,123,name@example.org,DS-1")]
    [InlineData("Interns\n\nName;Email;Phone\n;;\nSome Name;name@example.org;+00 1")]
    [InlineData("No.\tCompany name\tFull name\tEmail\n\tAcme\tSome Name\tname@example.org")]
    [InlineData("Recruiter email,Candidate,Email\nrecruiter@example.org,Some Name,name@example.org")]
    [InlineData("Name;Vorname;E-Mail-Adresse\nName;Some;name@example.org")]
    [InlineData("| Name | Email |\n|---|---|\n| Some Name | name@example.org |")]
    [InlineData("7\tSome Name\tname@example.org\t+00 1\tParis")]
    [InlineData("1. Some Name (name@example.org)")]
    [InlineData("name@example.org (Some Name)")]
    [InlineData("Some Name - name@example.org.")]
    [InlineData("To: Some Name <name@example.org<mailto:name@example.org>>")]
    public void A_person_is_read_as_people_type_and_paste_them(string text)
    {
        var read = Parse(text, extraMinutes: 5);

        var person = Assert.Single(read.People);
        Assert.Equal(("Some Name", "name@example.org", 5), (person.Name, person.Email, person.ExtraMinutes));
        Assert.Empty(read.Bad);
    }

    [Fact]
    public void Several_people_stand_on_lines_or_as_an_email_program_joins_them()
    {
        var read = Parse("A <a@example.org>, B <b@example.org>;\n\nC, c@example.org", extraMinutes: 0);

        Assert.Equal(["A", "B", "C"], read.People.Select(person => person.Name));
    }

    [Theory]
    [InlineData("a@example.org; b@example.org; c@example.org")]
    [InlineData("a@example.org,b@example.org,c@example.org,")]
    [InlineData("a@example.org b@example.org and c@example.org")]
    [InlineData("a@example.org\tb@example.org\tc@example.org")]
    [InlineData("a@example.org\nb@example.org\tc@example.org")]
    [InlineData("'a@example.org' <a@example.org>; <b@example.org>; mailto:c@example.org")]
    [InlineData("Username,Email\nu1,a@example.org\nu2,b@example.org\nc@example.org")]
    public void Each_address_is_a_person_and_none_is_the_name_of_another(string text)
    {
        var people = Parse(text, extraMinutes: 0).People;

        Assert.Equal(["a@example.org", "b@example.org", "c@example.org"], people.Select(person => person.Email));
        Assert.All(people, person => Assert.Equal(person.Email, person.Name));
    }

    [Theory]
    [InlineData("Last, First <a@example.org>; Other, One <b@example.org>")]
    [InlineData("\"Last, First\" <a@example.org>, \"Other, One\" <b@example.org>")]
    [InlineData("Student,ID,SIS Login ID\n\"Last, First\",1,a@example.org\n\"Other, One\",2,b@example.org")]
    public void A_name_keeps_its_comma(string text) => Assert.Equal(
        ["Last, First", "Other, One"], Parse(text, extraMinutes: 0).People.Select(person => person.Name));

    [Theory]
    [InlineData("Some Name name@example.org manager@example.org")]
    [InlineData("A <a@example.org>; B <b@example.org>; Some Name")]
    [InlineData("a@example.org; b@example,org")]
    [InlineData("Name,Email,Manager email\nSome Name,,manager@example.org")]
    [InlineData("Some Mailer")]
    [InlineData("Some Name, student, no email")]
    public void A_line_that_would_lose_someone_or_invite_a_stranger_is_given_back(string text)
    {
        var read = Parse(text, extraMinutes: 0);

        Assert.Empty(read.People);
        Assert.Equal(text.Split('\n')[^1], Assert.Single(read.Bad).Text);
    }

    [Fact]
    public void Nobody_is_invited_twice_and_an_address_alone_is_a_name()
    {
        var read = Parse("name@example.org\nNAME@example.org", extraMinutes: 0);

        Assert.Equal("name@example.org", Assert.Single(read.People).Name);
    }

    [Fact]
    public void A_line_without_an_address_is_given_back()
    {
        var read = Parse("Some Name\nAnother <another@example>example", extraMinutes: 0);

        Assert.Empty(read.People);
        Assert.Equal(2, read.Bad.Length);
    }

    [Fact]
    public void Each_row_says_what_becomes_of_it()
    {
        var read = Parse(
            """
            Backend Berlin, spring
            Name;Email;Notes;Extra time
            "Duarte, Ines";ines@example.org;"Met at
            the fair";
            ;;;
            Noor;noor@example.org;;25%
            Sam;sam@example;;
            Ines D.;INES@example.org;;10 min
            Udo;udo@example.org;;a bit
            Leo;;;
            """,
            extraMinutes: 0,
            limitMinutes: 45);

        Assert.Equal(
            [
                "1 Above the table: skipped", "3 10", "6 12", "7 Check the email address", "8 Duplicate: invited once",
                "9 Write the extra time like 15 min or 25%", "10 No email address",
            ],
            read.Rows.Select(row =>
                $"{row.Line} {(row.State == InviteeRowState.Ready ? row.Person!.ExtraMinutes : row.Note)}"));
    }

    [Theory]
    [InlineData("Ann <a@example.org>\nBo\tb@example.org\nc@example.org")]
    [InlineData("Ann\ta@example.org\nBo\tb@example.org\nc@example.org")]
    public void A_typed_list_can_mix_lines_with_and_without_a_tab(string text) => Assert.Equal(
        ["Ann a@example.org", "Bo b@example.org", "c@example.org c@example.org"],
        Parse(text, extraMinutes: 0).People.Select(person => $"{person.Name} {person.Email}"));

    [Fact]
    public void An_unclear_line_with_a_tab_is_named_and_the_other_lines_are_read()
    {
        var list = Parse("a@example.org\nBo\tb@example.org\tmanager@example.org\nc@example.org", extraMinutes: 0);

        Assert.Equal([2], list.Bad.Select(row => row.Line));
        Assert.Equal(["a@example.org", "c@example.org"], list.People.Select(person => person.Email));
    }

    [Theory]
    [InlineData("Duarte, Ines", "Ines Duarte")]
    [InlineData("Sam Lee, Jr.", "Sam Lee, Jr.")]
    [InlineData("name@example.org", "there")]
    public void A_person_is_greeted_as_one_says_their_name(string name, string greeted) =>
        Assert.Equal(greeted, CandidateEmails.GetGreetingName(new(name, "name@example.org")));

    private static InviteeList Parse(string text, int extraMinutes, int limitMinutes = 0) =>
        InviteeList.Parse(new InviteForm { People = text, Extra = $"{extraMinutes}" }, limitMinutes);
}
