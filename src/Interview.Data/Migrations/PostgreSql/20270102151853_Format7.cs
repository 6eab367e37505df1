using System;
using Microsoft.EntityFrameworkCore.Migrations;

#nullable disable

namespace Interview.Data.Migrations.PostgreSql
{
    /// <inheritdoc />
    public partial class Format7 : Migration
    {
        /// <inheritdoc />
        protected override void Up(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.AddColumn<int>(
                name: "set_row",
                table: "session_items",
                type: "integer",
                nullable: true);

            migrationBuilder.AddColumn<bool>(
                name: "is_archived",
                table: "question_sets",
                type: "boolean",
                nullable: false,
                defaultValue: false);

            migrationBuilder.AddColumn<string>(
                name: "requested_update",
                table: "question_sets",
                type: "text",
                nullable: true);

            migrationBuilder.AddColumn<string>(
                name: "incomplete_source",
                table: "own_questions",
                type: "text",
                nullable: true);

            migrationBuilder.AddColumn<Guid>(
                name: "replaced_by",
                table: "assessments",
                type: "uuid",
                nullable: true);

            migrationBuilder.AddColumn<int>(
                name: "updated_version",
                table: "assessments",
                type: "integer",
                nullable: true);

            migrationBuilder.AddColumn<string>(
                name: "version_map",
                table: "assessments",
                type: "text",
                nullable: true);
        }

        /// <inheritdoc />
        protected override void Down(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.DropColumn(
                name: "set_row",
                table: "session_items");

            migrationBuilder.DropColumn(
                name: "is_archived",
                table: "question_sets");

            migrationBuilder.DropColumn(
                name: "requested_update",
                table: "question_sets");

            migrationBuilder.DropColumn(
                name: "incomplete_source",
                table: "own_questions");

            migrationBuilder.DropColumn(
                name: "replaced_by",
                table: "assessments");

            migrationBuilder.DropColumn(
                name: "updated_version",
                table: "assessments");

            migrationBuilder.DropColumn(
                name: "version_map",
                table: "assessments");
        }
    }
}
