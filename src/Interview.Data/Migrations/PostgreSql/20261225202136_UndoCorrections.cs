using Microsoft.EntityFrameworkCore.Migrations;

#nullable disable

namespace Interview.Data.Migrations.PostgreSql
{
    /// <inheritdoc />
    public partial class UndoCorrections : Migration
    {
        /// <inheritdoc />
        protected override void Up(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.AddColumn<string>(
                name: "entries",
                table: "corrections",
                type: "text",
                nullable: true);

            migrationBuilder.AddColumn<int>(
                name: "reader_version",
                table: "contents",
                type: "integer",
                nullable: false,
                defaultValue: 0);

            migrationBuilder.AddColumn<string>(
                name: "reread",
                table: "attempts",
                type: "text",
                nullable: true);

            migrationBuilder.CreateIndex(
                name: "ix_contents_reader_version",
                table: "contents",
                column: "reader_version",
                filter: "reader_version = 0");
        }

        /// <inheritdoc />
        protected override void Down(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.DropIndex(
                name: "ix_contents_reader_version",
                table: "contents");

            migrationBuilder.DropColumn(
                name: "entries",
                table: "corrections");

            migrationBuilder.DropColumn(
                name: "reader_version",
                table: "contents");

            migrationBuilder.DropColumn(
                name: "reread",
                table: "attempts");
        }
    }
}
